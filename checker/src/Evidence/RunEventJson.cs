using System.Collections.Immutable;
using System.Text.Json;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Json;

namespace Elastickv.Jepsen.Checker.Evidence;

/// <summary>
/// The JSON line of a <see cref="RunEvent"/>: <c>{"time":12,"kind":"fault-begin","name":"kill","nodes":["n1"],
/// "detail":"f1","version":2,"type":"fault-began","data":{"step":"f1"}}</c>. A line without a version has version 1.
/// </summary>
internal sealed class RunEventJson : ILineParser<RunEvent>
{
    public static void Write(Utf8JsonWriter json, RunEvent runEvent)
    {
        json.WriteStartObject();
        json.WriteNumber("time"u8, runEvent.Time);
        json.WriteString("kind"u8, runEvent.Kind);
        json.WriteString("name"u8, runEvent.Name);
        json.WriteStartArray("nodes"u8);
        foreach (var node in runEvent.Nodes.IsDefault ? [] : runEvent.Nodes)
            json.WriteStringValue(node);
        json.WriteEndArray();
        if (runEvent.Detail is not null)
            json.WriteString("detail"u8, runEvent.Detail);
        json.WriteNumber("version"u8, RunEvent.CurrentVersion);
        if (runEvent.Data is { } data)
            EventDataJson.Write(json, data);
        json.WriteEndObject();
    }

    public RunEvent? Parse(ReadOnlySpan<byte> line)
    {
        long? time = null;
        string? kind = null, name = null, detail = null, type = null;
        var data = "{}"u8;
        ImmutableArray<string> nodes = [];
        var reader = new Utf8JsonReader(line);
        while (JsonText.NextProperty(ref reader))
        {
            var property = reader.GetString();
            reader.Read();
            switch (property)
            {
                case "time": time = JsonText.ReadInteger(ref reader, "time"); break;
                case "kind": kind = JsonText.ReadText(ref reader, "kind"); break;
                case "name": name = JsonText.ReadText(ref reader, "name"); break;
                case "nodes": nodes = ReadNodes(ref reader); break;
                case "detail": detail = JsonText.ReadOptionalText(ref reader, "detail"); break;
                case "version": CheckVersion(JsonText.ReadInteger(ref reader, "version")); break;
                case "type": type = JsonText.ReadText(ref reader, "type"); break;
                case "data": data = line[SkipValue(ref reader)]; break;
                default: reader.Skip(); break;
            }
        }

        if (time is null || kind is null || name is null)
            throw new FormatException("\"time\", \"kind\" or \"name\" is missing");
        return new RunEvent(time.Value, kind, name, nodes, detail)
        {
            Data = type is null ? TimelineUpgrade.Parse(kind, name, detail) : EventDataJson.Read(type, data),
        };
    }

    private static void CheckVersion(long version)
    {
        if (version > RunEvent.CurrentVersion)
            throw new FormatException($"timeline version {version} was written by a newer suite, which is needed to read it");
    }

    private static Range SkipValue(ref Utf8JsonReader reader)
    {
        var start = (int)reader.TokenStartIndex;
        reader.Skip();
        return start..(int)reader.BytesConsumed;
    }

    private static ImmutableArray<string> ReadNodes(ref Utf8JsonReader reader)
    {
        if (reader.TokenType != JsonTokenType.StartArray)
            throw new FormatException("\"nodes\" is not a list");
        var nodes = ImmutableArray.CreateBuilder<string>();
        while (reader.Read() && reader.TokenType != JsonTokenType.EndArray)
            nodes.Add(JsonText.ReadText(ref reader, "nodes"));
        return nodes.ToImmutable();
    }
}
