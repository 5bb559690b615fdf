using System.Globalization;
using System.Security.Cryptography.X509Certificates;
using k8s;
using k8s.Authentication;

namespace KafkaChaos.Tool;

/// <summary>The credentials that Kubernetes gives to a pod, such as that of a Job.</summary>
internal static class ServiceAccount
{
    public const string Folder = "/var/run/secrets/kubernetes.io/serviceaccount";

    /// <param name="folder">Where the token and the certificate of the API's issuer are mounted.</param>
    /// <param name="variable">Reads an environment variable.</param>
    /// <returns>Null outside of a pod, and in one without a token.</returns>
    public static KubernetesClientConfiguration? Find(string folder, Func<string, string?> variable)
    {
        var (token, issuer) = (Path.Combine(folder, "token"), Path.Combine(folder, "ca.crt"));
        if (variable("KUBERNETES_SERVICE_HOST") is not { Length: > 0 } host
            || !int.TryParse(variable("KUBERNETES_SERVICE_PORT"), CultureInfo.InvariantCulture, out var port)
            || !File.Exists(token)
            || !File.Exists(issuer))
        {
            return null;
        }

        var issuers = new X509Certificate2Collection();
        issuers.ImportFromPemFile(issuer);
        return new KubernetesClientConfiguration
        {
            Host = new UriBuilder(Uri.UriSchemeHttps, host, port).ToString(),
            SslCaCerts = issuers,

            // Kubernetes replaces the token while a long run goes on, and this reads it again.
            TokenProvider = new TokenFileAuth(token),
        };
    }
}
