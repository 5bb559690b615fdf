using System.Text;
using Docker.DotNet.Models;
using KafkaChaos.Clusters;

namespace KafkaChaos.Extensions.Monitoring;

/// <summary>The container of a run's Grafana, in this machine's own network. There is one where its image is at hand or can be pulled.</summary>
internal static class GrafanaContainer
{
    private const string Official = "grafana/grafana:12.4.15";

    /// <returns>The image's name; null where there is none.</returns>
    /// <param name="engine">Has it, or pulls it.</param>
    /// <param name="say">Told how far the pull is, and why it failed.</param>
    /// <param name="token">Ends the pull.</param>
    public static async Task<string?> FindImageAsync(DockerEngine engine, Action<string> say, CancellationToken token)
    {
        var mirror = ImageMirror.Parse(Environment.GetEnvironmentVariable(ImageMirror.Variable));
        var image = mirror.Prefix + Official;
        if (await ImageSource.IsHereAsync(engine, image, token))
        {
            return image;
        }

        // Whoever made the offline base had no registry, and should not wait for one in every run.
        if (!mirror.Named && await ImageSource.IsHereAsync(engine, OwnImage.Offline, token))
        {
            say($"no Grafana: this machine once reached no registry, so none is asked. To get it, run docker pull {image}");
            return null;
        }

        if (await new ImagePull(engine, say).PullAsync(image, token) is not { } failure)
        {
            return image;
        }

        say($"no Grafana: {failure}. To get it, {failure.Remedy(image)}");
        return null;
    }

    /// <param name="engine">Runs it.</param>
    /// <param name="image">As found.</param>
    /// <param name="run">Whose it is.</param>
    /// <param name="held">The run's lock.</param>
    /// <param name="files">Its dashboards and data sources, by their paths in its configuration.</param>
    /// <param name="token">Ends the start.</param>
    /// <returns>Its address, where it answers after some seconds.</returns>
    public static async Task<Uri> StartAsync(DockerEngine engine, string image, RunIdentity run, RunLock held, IReadOnlyDictionary<string, string> files, CancellationToken token)
    {
        using var port = new HeldPort();
        var made = await engine.Client.Containers.CreateContainerAsync(new CreateContainerParameters
        {
            Image = image,
            Name = $"{run.Name}-grafana",
            Labels = run.Labels(held),
            Env =
            [
                $"GF_SERVER_HTTP_ADDR={port.Address.Host}",
                string.Create(null, $"GF_SERVER_HTTP_PORT={port.Address.Port}"),
                // Every user of this machine reaches it, so everybody may look, and nobody may change anything.
                "GF_AUTH_ANONYMOUS_ENABLED=true",
                "GF_AUTH_ANONYMOUS_ORG_ROLE=Viewer",
                "GF_SECURITY_DISABLE_INITIAL_ADMIN_CREATION=true",
                "GF_AUTH_BASIC_ENABLED=false",
                "GF_AUTH_DISABLE_LOGIN_FORM=true",
                "GF_SECURITY_DISABLE_GRAVATAR=true",
                "GF_PLUGINS_PREINSTALL_DISABLED=true",
                "GF_ANALYTICS_REPORTING_ENABLED=false",
                "GF_ANALYTICS_CHECK_FOR_UPDATES=false",
                "GF_ANALYTICS_CHECK_FOR_PLUGIN_UPDATES=false",
            ],
            HostConfig = new HostConfig
            {
                NetworkMode = "host",
                UsernsMode = "host",
                CapDrop = ["ALL"],
                SecurityOpt = ["no-new-privileges"],
                RestartPolicy = new RestartPolicy { Name = RestartPolicyKind.No },
            },
        }, CancellationToken.None);
        await ContainerFiles.PutAsync(engine.Client.Containers, made.ID, files.ToDictionary(file => $"/etc/grafana/{file.Key}", file => Encoding.UTF8.GetBytes(file.Value)), token);
        port.Release();
        await engine.Client.Containers.StartContainerAsync(made.ID, new ContainerStartParameters(), CancellationToken.None);
        return port.Address;
    }
}
