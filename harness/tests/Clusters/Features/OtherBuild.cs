using Elastickv.Jepsen.Harness.Clusters.Schemas;
using Google.Protobuf.Reflection;
using FieldKind = Google.Protobuf.Reflection.FieldDescriptorProto.Types.Type;

namespace Elastickv.Jepsen.Harness.Tests.Clusters.Features;

/// <summary>Describes an <c>EncryptionAdmin</c> service with other methods than the suite's.</summary>
internal static class OtherBuild
{
    /// <param name="methods">Each as <c>Name(uint32 a, bool b) string[] c</c>. Fields are numbered from 1.</param>
    public static FileDescriptorProto Describe(params string[] methods)
    {
        var service = new ServiceDescriptorProto { Name = "EncryptionAdmin" };
        var file = new FileDescriptorProto
        {
            Service = { service },
            EnumType =
            {
                CreateEnum("Purpose", "PURPOSE_UNSPECIFIED", "PURPOSE_RAFT", "PURPOSE_STORAGE"),
                CreateEnum("State", "STATE_IDLE", "STATE_NOT_DONE", "STATE_DONE"),
            },
        };
        foreach (var parts in methods.Select(method => method.Split('(', ')')))
        {
            var name = parts[0];
            service.Method.Add(
                new MethodDescriptorProto { Name = name, InputType = $".{name}In", OutputType = $".{name}Out" });
            file.MessageType.Add([CreateMessage($"{name}In", parts[1]), CreateMessage($"{name}Out", parts[2])]);
        }

        return file;
    }

    public static ProtoJson CreateSchema(params string[] methods)
    {
        var schema = new ProtoJson();
        schema.Add(Describe(methods));
        return schema;
    }

    private static EnumDescriptorProto CreateEnum(string name, params string[] values) => new()
    {
        Name = name,
        Value = { values.Select((value, at) => new EnumValueDescriptorProto { Name = value, Number = at }) },
    };

    private static DescriptorProto CreateMessage(string name, string fields) => new()
    {
        Name = name,
        Field =
        {
            fields.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
                .Select(field => field.Split(' ')).Select((words, at) => new FieldDescriptorProto
                {
                    Name = words[1],
                    Number = at + 1,
                    Type = Enum.TryParse<FieldKind>(words[0].Trim('[', ']'), ignoreCase: true, out var kind)
                        ? kind
                        : FieldKind.Enum,
                    TypeName = $".{words[0]}",
                    Label = words[0].EndsWith(']')
                        ? FieldDescriptorProto.Types.Label.Repeated
                        : FieldDescriptorProto.Types.Label.Optional,
                }),
        },
    };
}
