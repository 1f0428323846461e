using System.Text;
using System.Text.Json.Nodes;
using Elastickv.Node.Redis.Data;

namespace Elastickv.Node.S3.Rows;

/// <summary>
/// Stores an object's manifest and single chunk under upstream's keys. Only a planted defect requests these rows, but
/// every node applies them, so mixed clusters work.
/// </summary>
internal sealed class ChunkRows(string bucket, string key)
{
    /// <summary>The parameter of a replicated request that holds the id of its chunk.</summary>
    public const string Parameter = "chunk-id";

    private const string End = "\0\u0001", Zero = "\0\0\0\0\0\0\0\0", One = "\0\0\0\0\0\0\0\u0001";

    private readonly string _name = bucket + End + One + key + End;

    private byte[] Manifest => Encoding.UTF8.GetBytes($"!s3|obj|head|{_name}");

    public void Put(WriteView view, string id, ObjectRow row)
    {
        var manifest = new JsonObject { ["upload_id"] = id, ["etag"] = row.Tag, ["size_bytes"] = row.Body.Length };
        view.Put(Chunk(id), row.Body.Span);
        view.Put(Manifest, Encoding.UTF8.GetBytes(manifest.ToJsonString()));
    }

    /// <summary>Removes the rows of an object that is replaced or deleted, if it has any.</summary>
    public void Remove(WriteView view)
    {
        if (FindId(view.Read) is not { } id)
            return;
        DeleteChunk(view, id);
        view.Delete(Manifest);
    }

    public void DeleteChunk(WriteView view, string id) => view.Delete(Chunk(id));

    public bool IsChunkMissing(ReadView view) => FindId(view) is { } id && view.Get(Chunk(id)) is null;

    private string? FindId(ReadView view) =>
        view.Get(Manifest) is { } manifest ? (string?)JsonNode.Parse(manifest)!["upload_id"] : null;

    private byte[] Chunk(string id) => Encoding.UTF8.GetBytes($"!s3|blob|{_name}{id}{End}{One}{Zero}");
}
