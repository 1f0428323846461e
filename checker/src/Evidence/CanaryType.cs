namespace Elastickv.Jepsen.Checker.Evidence;

/// <summary>What a value is part of in the store, as <c>canaries.jsonl</c> spells it. Only a string is the whole value of its key, which the next write replaces.</summary>
public static class CanaryType
{
    /// <summary>A Redis string.</summary>
    public const string Text = "string";

    /// <summary>An item of a list.</summary>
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
    /// A value that an acknowledged request may have stored anywhere, or nowhere. Disks are searched for it in
    /// cleartext, but its versions are not counted.
    /// </summary>
    public const string Conditional = "conditional";

    /// <summary>Whether the value is only a part of what its key holds. Types that are not known here are kinds of strings.</summary>
    public static bool IsPart(string type) =>
        type is ListItem or HashField or StreamEntry or ObjectPart or Message or Conditional;
}
