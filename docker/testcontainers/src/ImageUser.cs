using System.Formats.Tar;
using System.Globalization;
using System.Net;
using Docker.DotNet;
using Docker.DotNet.Models;

namespace Testcontainers.Elastickv;

/// <summary>The numeric user and group that an image's containers run as: files that a node is to read must belong to them.</summary>
internal sealed record ImageUser(int Uid, int Gid)
{
    public static readonly ImageUser Root = new(0, 0);

    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{Uid}:{Gid}");

    /// <param name="user">The image's <c>USER</c>: empty for root, numbers or names, with an optional group.</param>
    /// <param name="container">A container of the image, whose <c>/etc/passwd</c> and <c>/etc/group</c> know the names.</param>
    public static async Task<ImageUser> ResolveAsync(string? user, DockerClient docker, string container, CancellationToken cancellationToken)
    {
        if (string.IsNullOrEmpty(user))
            return Root;
        var passwd = await ReadAsync(docker, container, "/etc/passwd", cancellationToken);
        var group = user.Contains(':') ? await ReadAsync(docker, container, "/etc/group", cancellationToken) : "";
        return Parse(user, passwd, group);
    }

    /// <summary>
    /// Resolves a <c>USER</c> value as Docker does. Without an explicit group, uses the user's primary group, or 0 if
    /// the user is unlisted.
    /// </summary>
    /// <exception cref="ElastickvException">A name is in neither file.</exception>
    public static ImageUser Parse(string user, string passwd, string group)
    {
        var parts = user.Split(':', 2);
        var line = Find(passwd, parts[0]);
        var uid = Number(parts[0]) ?? Number(line?[2]) ?? throw Unknown(user);
        if (parts.Length == 1)
            return new ImageUser(uid, Number(line?[3]) ?? 0);
        return new ImageUser(uid, Number(parts[1]) ?? Number(Find(group, parts[1])?[2]) ?? throw Unknown(user));
    }

    private static ElastickvException Unknown(string user) =>
        new($"the image runs as {user}, which is not in its /etc/passwd or /etc/group: use an image with a numeric USER");

    /// <summary>Finds the fields of a passwd or group entry by name or numeric id.</summary>
    private static string[]? Find(string file, string name) =>
        file.Split('\n').Select(line => line.Split(':')).FirstOrDefault(fields => fields.Length >= 4 && (fields[0] == name || (fields[2] == name && Number(name) is not null)));

    private static int? Number(string? text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;

    private static async Task<string> ReadAsync(DockerClient docker, string container, string path, CancellationToken cancellationToken)
    {
        const int MaxLength = 1 << 20;
        try
        {
            var archive = await docker.Containers.GetArchiveFromContainerAsync(container, new ContainerPathStatParameters { Path = path }, statOnly: false, cancellationToken);
            await using var stream = archive.Stream!;
            await using var tar = new TarReader(stream);
            return await tar.GetNextEntryAsync(copyData: false, cancellationToken) is { DataStream: { } data, Length: <= MaxLength }
                ? await new StreamReader(data).ReadToEndAsync(cancellationToken)
                : "";
        }
        catch (DockerApiException e) when (e.StatusCode == HttpStatusCode.NotFound)
        {
            return "";
        }
    }
}
