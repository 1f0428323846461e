namespace Elastickv.Jepsen.Checker.Evidence;

/// <summary>
/// The <c>type</c> values in <c>canaries.jsonl</c>, which name the data structure that holds a canary. Only a string is
/// a key's whole value and is replaced by the next write.
/// </summary>
internal static class CanaryType
{
    /// <summary>A Redis string.</summary>
    public const string Text = "string";

    public const string ListItem = "list";

    /// <summary>The value of a field of a hash; the key is <c>KEY.FIELD</c>.</summary>
    public const string HashField = "hash";

    /// <summary>The value of a field of a stream's entry.</summary>
    public const string StreamEntry = "stream";

    /// <summary>The body of an S3 object, or one of the parts that it was uploaded in.</summary>
    public const string ObjectPart = "object";

    /// <summary>The body of an SQS message.</summary>
    public const string Message = "message";

    /// <summary>
    /// The type of a test value that even an acknowledged request may not have stored. Its location is unknown. Disks
    /// are searched for its cleartext, but its stored versions are not counted.
    /// </summary>
    public const string Conditional = "conditional";

    /// <summary>
    /// Checks whether a canary of this type is only part of its key's value. Unknown types count as strings.
    /// </summary>
    public static bool IsPart(string type) =>
        type is ListItem or HashField or StreamEntry or ObjectPart or Message or Conditional;
}
