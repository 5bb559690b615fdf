using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Reports;

namespace KafkaChaos.Runs;

/// <summary>Keeps a run's secrets out of its progress, which a CI system stores.</summary>
internal sealed class RedactedView(IProgressView view, KnownSecrets secrets)
{
    public void Say(string line) => view.Say(Harmless.WithoutLogins(secrets.Hide(line)));

    public void Follow(Scenario scenario, Recorder recorder) => view.Follow(scenario, recorder);
}
