using k8s;
using k8s.Exceptions;
using KafkaChaos.Clusters;
using YamlDotNet.Core;

namespace KafkaChaos.Tool;

/// <summary>Reads how to reach Kubernetes and log in, from the files that kubectl reads, or else from the pod's service account.</summary>
internal static class KubeConfig
{
    private const string Variable = "KUBECONFIG";

    // Healing must not wait for ever.
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(20);

    /// <param name="context">Null for the current one.</param>
    /// <exception cref="EnvironmentException">There is no such file or context.</exception>
    public static KubernetesClientConfiguration Read(string? context)
    {
        var listed = Environment.GetEnvironmentVariable(Variable);
        string[] paths = string.IsNullOrEmpty(listed)
            ? [Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".kube", "config")]
            : listed.Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries);
        var where = string.Join(", ", paths);
        var files = paths.Where(File.Exists).ToList();
        if (files.Count == 0)
        {
            // Whoever names a kubeconfig may mean another cluster than the one that this pod runs in.
            var ofPod = string.IsNullOrEmpty(listed) ? ServiceAccount.Find(ServiceAccount.Folder, Environment.GetEnvironmentVariable) : null;
            return WithoutFile(ofPod, context, where);
        }

        try
        {
            // Of several files, the one that has the context: its cluster and login stand beside it.
            var all = files.Select(path => KubernetesClientConfiguration.LoadKubeConfig(new FileInfo(path))).ToList();
            var wanted = context ?? all.Select(one => one.CurrentContext).FirstOrDefault(name => !string.IsNullOrEmpty(name));
            var configuration = KubernetesClientConfiguration.BuildConfigFromConfigObject(all.Find(one => one.Contexts?.Any(known => known.Name == wanted) == true) ?? all[0], wanted);
            configuration.HttpClientTimeout = Patience;
            return configuration;
        }
        // The client doesn't expect an empty file.
        catch (Exception broken) when (broken is KubeConfigException or YamlException or IOException or UnauthorizedAccessException or FormatException or NullReferenceException)
        {
            throw Unknown(where, broken is NullReferenceException ? "a file that says nothing" : broken.Message, "compare it with what kubectl config get-contexts shows", broken);
        }
    }

    /// <param name="ofPod">The pod's service account; null if there is none.</param>
    /// <param name="context">Null if the scenario names none.</param>
    /// <param name="where">The files that are missing.</param>
    internal static KubernetesClientConfiguration WithoutFile(KubernetesClientConfiguration? ofPod, string? context, string where)
    {
        if (ofPod is null)
        {
            var remedy = $"log in as for kubectl, or set {Variable} to the path of your kubeconfig; in a pod, mount its service account's token";
            throw Unknown(where, "no such file", remedy, null);
        }

        if (context is not null)
        {
            var remedy = "leave context out, to break the cluster that this pod runs in with its service account";
            throw Unknown(where, $"no such file, so no context {context}", remedy, null);
        }

        ofPod.HttpClientTimeout = Patience;
        return ofPod;
    }

    private static EnvironmentException Unknown(string where, string seen, string remedy, Exception? cause) =>
        new("KafkaChaos can't find out how to reach Kubernetes.", where, seen, "a kubeconfig with a cluster and a login", remedy, cause);
}
