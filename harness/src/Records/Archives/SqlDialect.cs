namespace Elastickv.Jepsen.Harness.Records.Archives;

/// <summary>The SQL fragments that differ between databases.</summary>
/// <param name="KeyType">The type of an auto-generated primary key.</param>
/// <param name="HasVersion">A query that returns non-null if the <c>schema_version</c> table exists.</param>
internal sealed record SqlDialect(string KeyType, string HasVersion);
