using System.Reflection;
using KafkaChaos.Model;
using NUnit.Framework;

namespace KafkaChaos.Tests.Testing;

/// <summary>Gives null to each parameter that tests can reach without a cluster.</summary>
internal sealed class NullArgumentTests
{
    private static readonly Type[] Types =
        [typeof(The), typeof(Until), typeof(TestLayout), typeof(TestLayoutBuilder), typeof(TestScenario), typeof(TestCluster)];

    private static readonly object[] Samples =
    [
        "three-zones", The.Controller, TestLayout.Named("three-zones"), new TestLayoutBuilder(), new TestClusterOptions(),
        TestScenario.Named("lose-the-controller"), Array.Empty<string>(), Array.Empty<string[]>(), Array.Empty<Fault>(),
    ];

    private static IEnumerable<TestCaseData> Parameters =>
        from type in Types
        from member in type.GetMembers(BindingFlags.Public | BindingFlags.Static | BindingFlags.Instance | BindingFlags.DeclaredOnly)
        where member is MethodBase { IsStatic: true } || (member is MethodBase && type != typeof(TestCluster))
        from parameter in ((MethodBase)member).GetParameters()
        where !parameter.ParameterType.IsValueType
        where new NullabilityInfoContext().Create(parameter).WriteState == NullabilityState.NotNull
        select new TestCaseData(parameter).SetArgDisplayNames($"{type.Name}: {member}: {parameter.Name}");

    [TestCaseSource(nameof(Parameters))]
    public async Task Member_GivenNull_NamesThatParameter(ParameterInfo parameter)
    {
        var method = (MethodBase)parameter.Member;
        object?[] arguments = [.. method.GetParameters().Select(other => other == parameter ? null : SampleOf(other.ParameterType))];

        await Assert.ThatAsync(
            () => Call(method, arguments) as Task ?? Task.CompletedTask,
            Throws.ArgumentNullException.With.Property(nameof(ArgumentException.ParamName)).EqualTo(parameter.Name));
    }

    [Test]
    public void List_WithNullInIt_NamesThatParameter()
    {
        Assert.That(() => The.Site("east", null!), Throws.ArgumentNullException.With.Message.Contains("'names'"));
        Assert.That(
            () => new TestLayoutBuilder().WithTopic("orders", [[null!]], 1),
            Throws.ArgumentNullException.With.Message.Contains("'placement'"));
    }

    private static object? SampleOf(Type type) => Array.Find(Samples, type.IsInstanceOfType);

    private static object? Call(MethodBase method, object?[] arguments) => method is ConstructorInfo constructor
        ? constructor.Invoke(BindingFlags.DoNotWrapExceptions, null, arguments, null)
        : method.Invoke(SampleOf(method.DeclaringType!), BindingFlags.DoNotWrapExceptions, null, arguments, null);
}
