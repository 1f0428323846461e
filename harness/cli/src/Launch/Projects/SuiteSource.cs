using System.Security.Cryptography;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Cli.Terminal;

namespace Elastickv.Jepsen.Cli.Launch.Projects;

/// <summary>Where a workflow takes the suite from.</summary>
/// <param name="Checksum">The line of <c>sha256sum</c> for the tarball to download; null if none is pinned.</param>
internal sealed partial record SuiteSource(string Repository, string Revision, string? Checksum = null)
{
    [GeneratedRegex(
        @"^(?<repository>\w[\w.-]*/[\w.-]+)@(?<revision>[\w./+-]+)\z",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Reference { get; }

    [GeneratedRegex(
        @"^elastickv-jepsen-[0-9]+\.[0-9]+\.[0-9]+(-[0-9A-Za-z.-]+)?-linux-x64\.tar\.gz\z",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Tarball { get; }

    /// <exception cref="BadInputException">The reference or the tarball is not one of the suite.</exception>
    public static SuiteSource Read(string reference, string? tarball) =>
        Reference.Match(reference) is { Success: true } match
            ? new(match.Groups["repository"].Value, match.Groups["revision"].Value,
                tarball is null ? null : Sum(tarball))
            : throw new BadInputException(
                $"--workflow {reference} does not name the suite on GitHub: write OWNER/REPOSITORY@REF, with a tag or "
                + "commit.");

    private static string Sum(string tarball)
    {
        var name = Path.GetFileName(tarball);
        if (!File.Exists(tarball) || !Tarball.IsMatch(name))
        {
            throw new BadInputException(
                $"--pin {tarball} is not a release's file: name your elastickv-jepsen-VERSION-linux-x64.tar.gz.");
        }

        using var file = File.OpenRead(tarball);
        return $"{Convert.ToHexStringLower(SHA256.HashData(file))}  {name}";
    }
}
