using NUnit.Framework.Interfaces;
using NUnit.Framework.Internal;
using NUnit.Framework.Internal.Commands;

namespace KafkaChaos.Tests;

/// <summary>Ends the message of a failed test with the command that repeats its seed.</summary>
internal sealed class SeedReport(TestCommand test, int seed) : DelegatingTestCommand(test)
{
    public override TestResult Execute(TestExecutionContext context)
    {
        try
        {
            context.CurrentResult = innerCommand.Execute(context);
        }
        catch (Exception failure)
        {
            context.CurrentResult.RecordException(failure);
        }

        var result = context.CurrentResult;
        if (result.ResultState.Status == TestStatus.Failed)
        {
            var repeat = $"{NewSeedAttribute.Variable}={seed} ./kafkachaos test --all --filter Name~{Test.MethodName}";
            result.SetResult(result.ResultState, $"{result.Message}\nTo repeat this seed: {repeat}", result.StackTrace);
        }

        return result;
    }
}
