namespace KafkaChaos.ClusterTests;

/// <summary>The programs of Kubernetes: those of this machine, or else those that conda-forge has, in the project's own folder.</summary>
internal static class KubernetesPrograms
{
    private static readonly string[] Needed = ["etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubelet", "kubectl"];

    // containerd 1, which many machines have, is too old for kubelets from 1.36 on.
    private static readonly string[] Packages = ["etcd", "kubernetes-server=1.34", "kubernetes-node=1.34", "kubernetes-client=1.34"];

    /// <returns>What PATH has to be.</returns>
    public static Task<string> FindAsync() => CondaPrograms.FindAsync("kubernetes", Needed, Packages);
}
