using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Promises;

/// <summary>
/// Probes that start a node with an invalid <c>--kekUri</c> setting, which it must reject before calling the key
/// service (spec §15.2).
/// </summary>
internal static class KekUriProbes
{
    private const string Promise = "wrong-kek-uri-refused";

    public static readonly Probe WithFile = new(Promise, "a start with a KEK URI and a KEK file", "exactly one");

    public static readonly Probe WithVariable =
        new(Promise, "a start with a KEK URI and a KEK in the environment", "exactly one");

    /// <summary>
    /// Malformed KEK URIs that each break one rule. Aliases and relative paths are invalid because they could resolve
    /// to another key.
    /// </summary>
    private static readonly string[] Uris =
    [
        "transit/elastickv",
        "file:///kek",
        "vault-transit://elastickv",
        "vault-transit://transit//elastickv",
        "vault-transit://transit/./elastickv",
        "vault-transit://transit/../elastickv",
        "aws-kms://key/1",
        "aws-kms://urn:aws:kms:us-east-1:1:key/1",
        "aws-kms://arn:aws:s3:us-east-1:1:key/1",
        "aws-kms://arn:aws:kms::1:key/1",
        "aws-kms://arn:aws:kms:us-east-1::key/1",
        "aws-kms://arn:aws:kms:us-east-1:1:key/",
        "aws-kms://arn:aws:kms:us-east-1:1:alias/elastickv",
        "gcp-kms://projects/p/locations/l/keyRings/r",
    ];

    public static ImmutableArray<(string Uri, Probe Probe)> Malformed { get; } =
        [.. Uris.Select(uri => (uri, new Probe(Promise, $"a start with the KEK URI {uri}", "invalid KEK URI")))];
}
