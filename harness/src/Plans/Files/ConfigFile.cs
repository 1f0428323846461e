using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Formats.Json;

namespace Elastickv.Jepsen.Harness.Plans.Files;

/// <summary>The reader of the JSON files that people write: scenarios, campaigns and known issues.</summary>
internal static class ConfigFile
{
    private const int MaxBytes = 4 << 20;

    private static readonly JsonDocumentOptions Syntax = new()
    {
        CommentHandling = JsonCommentHandling.Skip,
        AllowTrailingCommas = true,
        AllowDuplicateProperties = false,
        MaxDepth = 32,
    };

    /// <summary>The serializer options, which match those of plan files.</summary>
    public static JsonSerializerOptions Options { get; } = PlanFile.Options([]);

    /// <summary>Reads a file or a pipe, and checks its size and syntax.</summary>
    /// <exception cref="MalformedInputException">It is too large, or not JSON.</exception>
    /// <exception cref="IOException">It cannot be read.</exception>
    public static JsonNode? Read(string path) => Parse(ReadText(path), path);

    /// <summary>Deserializes a JSON node, accepting unambiguous alternatives such as <c>"5"</c> for 5.</summary>
    /// <exception cref="JsonException">
    /// The node does not match the type. The message names the field and the expected value.
    /// </exception>
    public static object Bind(JsonNode? node, Type type)
    {
        try
        {
            return ConfigShape.Fit(node, type, "").Deserialize(type, Options)!;
        }
        catch (JsonException exception) when (exception.Path is not null)
        {
            throw new JsonException(PlanJsonError.Explain(exception), exception);
        }
    }

    /// <inheritdoc cref="Bind(JsonNode, Type)"/>
    public static T Bind<T>(JsonNode? node) => (T)Bind(node, typeof(T));

    internal static string ReadText(string path)
    {
        if (Directory.Exists(path))
            throw new IOException("it is a folder.");
        using var file = File.OpenRead(path);
        var bytes = GC.AllocateUninitializedArray<byte>(MaxBytes + 1);
        var length = file.ReadAtLeast(bytes, bytes.Length, throwOnEndOfStream: false);
        if (length > MaxBytes)
            throw new MalformedInputException(path, 0, $"it is larger than {MaxBytes >> 20} MiB: name another file.");
        using var text = new StreamReader(new MemoryStream(bytes, 0, length), Encoding.UTF8);
        return text.ReadToEnd();
    }

    /// <summary>Parses a file's text, without the <see cref="RemovedNames"/>.</summary>
    internal static JsonNode? Parse(string text, string source)
    {
        var root = ParseAsWritten(text, source);
        RemovedNames.Migrate(root);
        return root;
    }

    internal static JsonNode? ParseAsWritten(string text, string source)
    {
        try
        {
            var root = JsonNode.Parse(text, documentOptions: Syntax);

            // Strings are decoded on first use, and half of a surrogate pair would fail only then.
            _ = root?.ToJsonString();
            return root;
        }
        catch (Exception exception) when (exception is JsonException or InvalidOperationException)
        {
            var reason = PlanJsonError.Explain(new JsonException(exception.Message.Split(" LineNumber:")[0]));
            var line = ((exception as JsonException)?.LineNumber + 1) ?? 0;
            throw new MalformedInputException(source, line, $"not valid JSON: {reason} Correct the file.", exception);
        }
    }
}
