using k8s;
using k8s.Exceptions;
using k8s.KubeConfigModels;
using KafkaChaos.Clusters;
using YamlDotNet.Core;

namespace KafkaChaos.Tool;

/// <summary>Reads how to reach Kubernetes and log in, from the files that kubectl reads, or else from the pod's service account.</summary>
internal static class KubeConfig
{
    private const string Variable = "KUBECONFIG";

    // Healing must not wait for ever.
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(20);

    private static string? Listed => Environment.GetEnvironmentVariable(Variable) is { Length: > 0 } listed ? listed : null;

    private static string[] Paths => Listed?.Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries)
        ?? [Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".kube", "config")];

    private static string Where => string.Join(", ", Paths);

    /// <param name="context">Null for the pod's service account. The current context is never used: it may be any cluster.</param>
    /// <exception cref="EnvironmentException">There is no such file or context.</exception>
    public static KubernetesClientConfiguration Read(string? context)
    {
        if (!Paths.Any(File.Exists))
        {
            // Whoever names a kubeconfig may mean another cluster than the one that this pod runs in.
            var ofPod = Listed is null ? ServiceAccount.Find(ServiceAccount.Folder, Environment.GetEnvironmentVariable) : null;
            return WithoutFile(ofPod, context, Where);
        }

        if (context is null)
        {
            throw new EnvironmentException(
                "The file doesn't say which Kubernetes cluster is meant.",
                Where,
                "a kubeconfig, and no cluster.kubernetes.context",
                "the name of a context",
                "add context to cluster.kubernetes; kubectl config get-contexts lists them");
        }

        return Load(files =>
        {
            // Of several files, the one that has the context: its cluster and login stand beside it.
            var file = files.Find(file => file.Contexts?.Any(known => known.Name == context) == true) ?? files[0];
            var configuration = KubernetesClientConfiguration.BuildConfigFromConfigObject(file, context);
            configuration.HttpClientTimeout = Patience;
            return configuration;
        });
    }

    /// <summary>The names of all contexts; none without a kubeconfig.</summary>
    public static List<string> Contexts() =>
        Load(files => files.SelectMany(file => file.Contexts ?? []).Select(context => context.Name).ToList());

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

    private static T Load<T>(Func<List<K8SConfiguration>, T> read)
    {
        try
        {
            return read([.. Paths.Where(File.Exists).Select(path => KubernetesClientConfiguration.LoadKubeConfig(new FileInfo(path)))]);
        }
        // The client doesn't expect an empty file.
        catch (Exception broken) when (broken is KubeConfigException or YamlException or IOException
            or UnauthorizedAccessException or FormatException or NullReferenceException)
        {
            var seen = broken is NullReferenceException ? "a file that says nothing" : broken.Message;
            throw Unknown(Where, seen, "compare it with what kubectl config get-contexts shows", broken);
        }
    }

    private static EnvironmentException Unknown(string where, string seen, string remedy, Exception? cause) =>
        new("KafkaChaos can't find out how to reach Kubernetes.", where, seen, "a kubeconfig with a cluster and a login", remedy, cause);
}
