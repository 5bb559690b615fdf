using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Nemeses;

namespace KafkaChaos.Runs;

/// <summary>Records the timeouts of a run, and the exception that ends it.</summary>
internal static class FailureEvents
{
    /// <summary>Waits, and records a timeout instead of throwing it: the checks judge a cluster that is too slow.</summary>
    public static async Task RecordIfTimedOutAsync(this Recorder recorder, Task wait)
    {
        try
        {
            await wait;
        }
        catch (WaitException timeout)
        {
            Record(recorder, timeout, aborted: false);
        }
    }

    /// <summary>Records that the user ended the run, or the disk that refused its history.</summary>
    public static void RecordCancellation(this Recorder recorder)
    {
        var end = recorder.Failure is { } refusal
            ? new RunEnded(RunEnd.Aborted, $"its history could not be written: {refusal.Message}")
            {
                At = recorder.Now,
                Remedy = "free space on the disk of the run folder",
            }
            : new RunEnded(RunEnd.Cancelled, "cancelled before its end") { At = recorder.Now };
        recorder.Record(end);
    }

    /// <summary>Records that an exception ended the run.</summary>
    public static void RecordEnd(this Recorder recorder, Exception problem)
    {
        if (TimeoutBehind(problem) is { } timeout)
        {
            Record(recorder, timeout, aborted: true);
        }

        var environment = problem as EnvironmentException;
        recorder.Record(new RunEnded(problem is DisturbedException ? RunEnd.Disturbed : RunEnd.Aborted, problem.Message)
        {
            At = recorder.Now,
            Seen = environment?.Seen,
            Remedy = RemedyOf(problem),
        });
    }

    private static string RemedyOf(Exception problem) => problem switch
    {
        EnvironmentException { Remedy.Length: > 0 } environment => environment.Remedy,
        FaultException { Remedy: { } remedy } => remedy,
        FaultException => "give the step another target, or undo the earlier faults before it",
        WaitException => "undo the fault that prevents this sooner; if there is none, read the nodes' logs in the run folder",
        _ => "read the nodes' logs in the run folder, and run the scenario again",
    };

    private static WaitException? TimeoutBehind(Exception? problem) => problem switch
    {
        null or DisturbedException => null,
        WaitException timeout => timeout,
        NotServingException notServing => notServing.Timeout,
        _ => TimeoutBehind(problem.InnerException),
    };

    private static void Record(Recorder recorder, WaitException timeout, bool aborted)
    {
        var to = recorder.OnClock(timeout.Ended);
        var from = to > timeout.Waited ? to - timeout.Waited : TimeSpan.Zero;
        recorder.Record(new WaitTimedOut(from, to, timeout.Message, aborted) { At = recorder.Now });
    }
}
