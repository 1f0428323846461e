using System.Globalization;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Google.Protobuf;
using Google.Protobuf.Reflection;
using FieldKind = Google.Protobuf.Reflection.FieldDescriptorProto.Types.Type;

namespace Elastickv.Jepsen.Harness.Clusters.Schemas;

/// <summary>
/// Converts between JSON and messages that only a descriptor defines, which Google.Protobuf cannot do. Bytes are base64
/// in requests, as for grpcurl, and text in replies. Enums are numbers.
/// </summary>
internal sealed class ProtoJson
{
    private const string Quoted = "$reply";

    private readonly Dictionary<string, DescriptorProto> _messages = new(StringComparer.Ordinal);
    private readonly Dictionary<string, EnumDescriptorProto> _enums = new(StringComparer.Ordinal);

    /// <summary>The methods, as <c>Service.Method</c>.</summary>
    public Dictionary<string, MethodDescriptorProto> Methods { get; } = new(StringComparer.Ordinal);

    /// <summary>The fields of a message in their order. Each value is a number or bytes.</summary>
    public static IEnumerable<(int Number, ulong Integer, ByteString? Bytes)> ReadFields(ByteString message)
    {
        using var input = message.CreateCodedInput();
        while (input.ReadTag() is not 0 and var tag)
        {
            var number = WireFormat.GetTagFieldNumber(tag);
            yield return WireFormat.GetTagWireType(tag) switch
            {
                WireFormat.WireType.Varint => (number, input.ReadUInt64(), null),
                WireFormat.WireType.Fixed64 => (number, input.ReadFixed64(), null),
                WireFormat.WireType.Fixed32 => (number, input.ReadFixed32(), null),
                _ => (number, 0UL, input.ReadBytes()),
            };
        }
    }

    public static byte[] Write(Action<CodedOutputStream> write)
    {
        using var bytes = new MemoryStream();
        using (var output = new CodedOutputStream(bytes, leaveOpen: true))
            write(output);
        return bytes.ToArray();
    }

    /// <summary>Wraps a part of a reply for use in a request, so that its bytes are not read as base64.</summary>
    public static string QuoteReply(JsonNode part) => new JsonObject { [Quoted] = part.DeepClone() }.ToJsonString();

    public void Add(FileDescriptorProto file)
    {
        var scope = file.Package is "" ? "" : $".{file.Package}";
        AddTypes(scope, file.MessageType, file.EnumType);
        foreach (var service in file.Service)
        {
            foreach (var method in service.Method)
                Methods[$"{scope}.{service.Name}.{method.Name}"[1..]] = method;
        }
    }

    public IEnumerable<FieldDescriptorProto> ListFields(string type) => _messages.GetValueOrDefault(type)?.Field ?? [];

    /// <summary>Lists the values of an enum; none for any other type.</summary>
    public IEnumerable<EnumValueDescriptorProto> ListValues(string type) => _enums.GetValueOrDefault(type)?.Value ?? [];

    /// <exception cref="FormatException">The JSON does not fit the type.</exception>
    public byte[] Encode(string type, JsonNode? json, bool isReply = false) => Write(output =>
    {
        foreach (var (name, value) in json as JsonObject ?? throw new FormatException($"{type[1..]} takes an object"))
        {
            var declared = JsonNamingPolicy.SnakeCaseLower.ConvertName(name);
            var member = _messages.GetValueOrDefault(type)?.Field
                .FirstOrDefault(one => one.Name == name || one.Name == declared)
                ?? throw new FormatException($"there is no field {name}");
            WriteValues(output, member, value, isReply);
        }
    });

    /// <summary>Decodes a protobuf message to JSON. Unknown fields are named by their number.</summary>
    public JsonObject Decode(string type, ByteString message)
    {
        var json = new JsonObject();
        foreach (var same in ReadFields(message).GroupBy(one => one.Number))
        {
            var member = _messages.GetValueOrDefault(type)?.Field.FirstOrDefault(one => one.Number == same.Key)
                ?? new FieldDescriptorProto { Name = $"{same.Key}" };
            var values = same.Select(one => ReadValue(member, one.Integer, one.Bytes)).ToArray();
            if (_messages.GetValueOrDefault(member.TypeName) is { Options.MapEntry: true })
                json[member.Name] = CreateMap(values);
            else if (member.Label == FieldDescriptorProto.Types.Label.Repeated)
                json[member.Name] = new JsonArray(values);
            else
                json[member.Name] = values[^1];
        }

        return json;
    }

    /// <summary>Adds the fields that are 0, false or empty to a decoded message, and returns it.</summary>
    public JsonNode AddDefaults(string type, JsonNode json)
    {
        foreach (var member in _messages.GetValueOrDefault(type)?.Field ?? [])
        {
            if (json[member.Name] is { } value)
            {
                var isMap = _messages.GetValueOrDefault(member.TypeName) is { Options.MapEntry: true };
                JsonNode?[] items = isMap ? [] : value is JsonArray list ? [.. list] : [value];
                foreach (var item in items.OfType<JsonObject>())
                    AddDefaults(member.TypeName, item);
            }
            else if (member.Label == FieldDescriptorProto.Types.Label.Repeated)
            {
                json[member.Name] = new JsonArray();
            }
            else if (member is { Type: not FieldKind.Message, HasOneofIndex: false })
            {
                var isText = member.Type is FieldKind.String or FieldKind.Bytes;
                json[member.Name] = ReadValue(member, 0, isText ? ByteString.Empty : null);
            }
        }

        return json;
    }

    private static JsonObject CreateMap(JsonNode[] entries)
    {
        var map = new JsonObject();
        foreach (var entry in entries)
            map[$"{entry["key"]}"] = entry["value"]?.DeepClone() ?? 0;
        return map;
    }

    private JsonNode ReadValue(FieldDescriptorProto member, ulong integer, ByteString? bytes) => member.Type switch
    {
        FieldKind.Bool when bytes is null => integer != 0,
        FieldKind.Int32 or FieldKind.Int64 when bytes is null => unchecked((long)integer),
        _ when bytes is null => integer,
        FieldKind.Message => Decode(member.TypeName, bytes),
        _ => bytes.ToString(Encoding.Latin1),
    };

    private void WriteValues(CodedOutputStream output, FieldDescriptorProto member, JsonNode? value, bool isReply)
    {
        if ((value as JsonObject)?[Quoted] is { } part)
            WriteValues(output, member, part, isReply: true);
        else if (value is JsonArray items)
            items.ToList().ForEach(item => WriteValues(output, member, item, isReply));
        else
            WriteField(output, member, value, isReply);
    }

    private void WriteField(CodedOutputStream output, FieldDescriptorProto member, JsonNode? value, bool isReply)
    {
        var bytes = member.Type switch
        {
            FieldKind.Message => Encode(member.TypeName, value, isReply),
            FieldKind.String or FieldKind.Bytes when isReply => Encoding.Latin1.GetBytes($"{value}"),
            FieldKind.String => Encoding.UTF8.GetBytes($"{value}"),
            FieldKind.Bytes => Convert.FromBase64String($"{value}"),
            FieldKind.Bool or FieldKind.Enum or FieldKind.Int32 or FieldKind.Int64 or FieldKind.Uint32
                or FieldKind.Uint64 => null,
            _ => throw new FormatException($"the type of {member.Name} is not supported"),
        };
        output.WriteTag(
            member.Number, bytes is null ? WireFormat.WireType.Varint : WireFormat.WireType.LengthDelimited);
        if (bytes is not null)
            output.WriteBytes(ByteString.CopyFrom(bytes));
        else if (bool.TryParse($"{value}", out var flag))
            output.WriteBool(flag);
        else if (long.TryParse($"{value}", CultureInfo.InvariantCulture, out var signed))
            output.WriteInt64(signed);
        else if (ulong.TryParse($"{value}", CultureInfo.InvariantCulture, out var large))
            output.WriteUInt64(large);
        else
            throw new FormatException($"{member.Name} takes a whole number");
    }

    private void AddTypes(string scope, IEnumerable<DescriptorProto> messages, IEnumerable<EnumDescriptorProto> enums)
    {
        foreach (var type in enums)
            _enums[$"{scope}.{type.Name}"] = type;
        foreach (var message in messages)
        {
            _messages[$"{scope}.{message.Name}"] = message;
            AddTypes($"{scope}.{message.Name}", message.NestedType, message.EnumType);
        }
    }
}
