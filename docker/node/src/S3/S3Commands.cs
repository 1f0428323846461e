using System.Collections.Frozen;
using System.Text;
using Elastickv.Node.Redis.Commands;
using Elastickv.Node.Redis.Data;
using Elastickv.Node.Redis.Protocol;
using Elastickv.Node.S3.Operations;
using Elastickv.Node.S3.Values;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Extensions.Primitives;

namespace Elastickv.Node.S3;

/// <summary>
/// The internal commands that carry an S3 operation, its parameters and body. Replicas execute writes at apply time;
/// the leader serves reads. A reply is an <see cref="S3Answer"/>, or an <see cref="S3Exception"/> prefixed with
/// <see cref="Refusal"/>.
/// </summary>
internal static class S3Commands
{
    public const string Refusal = "S3 ";

    public static CommandSpec Read { get; } = new("!s3|read", 4, (ReadView view, Arguments arguments, RespWriter reply) => Answer(OperationTable.Reads, arguments, view, reply));

    public static CommandSpec Write { get; } = new("!s3|write", 4, (WriteView view, Arguments arguments, RespWriter reply) =>
        Answer(OperationTable.Writes, arguments, view, reply))
    {
        WrittenKeys = WrittenObject,
        ConflictAttempts = 8,
    };

    /// <summary>Builds the internal command for an S3 request.</summary>
    public static (CommandSpec Command, Arguments Words) ToCommand(string operation, byte[] parameters, byte[] body)
    {
        CommandSpec command = OperationTable.Reads.ContainsKey(operation) ? Read : Write;
        return (command, new Arguments([Encoding.ASCII.GetBytes(command.Name), Encoding.ASCII.GetBytes(operation), parameters, body], count: 4));
    }

    /// <summary>The object that a request replaces or deletes, if any.</summary>
    private static IEnumerable<string> WrittenObject(Arguments arguments)
    {
        if (Encoding.ASCII.GetString(arguments[1])
            is not ("PutObject" or "CopyObject" or "DeleteObject" or "CompleteMultipartUpload"))
            return [];

        Dictionary<string, StringValues> parameters = QueryHelpers.ParseQuery(Encoding.ASCII.GetString(arguments[2]));
        return [$"!s3|{parameters.GetValueOrDefault("bucket")}/{parameters.GetValueOrDefault("key")}"];
    }

    private static void Answer<TView>(FrozenDictionary<string, Func<S3Request, TView, S3Answer>> operations, Arguments arguments, TView view, RespWriter reply)
    {
        try
        {
            if (!operations.TryGetValue(Encoding.ASCII.GetString(arguments[1]), out Func<S3Request, TView, S3Answer>? operation))
                throw S3Exception.NotImplemented("this operation");
            reply.Bulk(operation(new S3Request(arguments[2], arguments.Memory(3)), view).Encode());
        }
        catch (S3Exception e)
        {
            throw new CommandException(Refusal + e.ToLine());
        }
    }
}
