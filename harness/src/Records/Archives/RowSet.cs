using System.Collections.Immutable;

namespace Elastickv.Jepsen.Harness.Records.Archives;

/// <summary>Rows to insert into one table. Integers must be <see cref="long"/> to match the column types.</summary>
internal sealed record RowSet(string Table, ImmutableArray<string> Columns, IEnumerable<object?[]> Rows);
