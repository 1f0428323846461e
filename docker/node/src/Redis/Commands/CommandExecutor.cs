using Elastickv.Node.Redis.Data;
using Elastickv.Node.Redis.Protocol;
using Elastickv.Node.Replicated;
using Elastickv.Node.StateMachine;
using Elastickv.Node.Storage.Mvcc;

namespace Elastickv.Node.Redis.Commands;

/// <summary>
/// Executes commands while their log entry is applied. Command errors become replies. Other failures, such as a corrupt
/// row, throw, since they may affect only this replica. Not thread-safe.
/// </summary>
/// <param name="inner">Commands of other front ends, or null.</param>
public sealed class CommandExecutor(RespLimits limits, InnerCommands? inner = null) : ICommandExecutor, IDisposable
{
    private readonly InnerCommands _inner = inner ?? InnerCommands.None;
    private readonly RespWriter _reply = new(limits.MaxReplyBytes);
    private ReadOnlyMemory<byte>[] _items = new ReadOnlyMemory<byte>[8];

    public ReadOnlyMemory<byte> Execute(Request request, IStoreTransaction transaction)
    {
        _reply.Clear();
        bool isCut = false;
        if (request.Multi)
            _reply.Array(request.Commands.Count);
        foreach (Command command in request.Commands)
            isCut |= !TryRun(new WriteView(transaction, request.Timestamp), Words(command));
        if (isCut)
            ReplaceReplyWithError("ERR reply too large");
        return _reply.Written.ToArray();
    }

    public void Dispose() => _reply.Dispose();

    /// <summary>
    /// Runs one command, and returns false if its reply is too large. The reply limit must not affect what is written.
    /// An overflow therefore does not throw, and commands must write before they reply.
    /// </summary>
    private bool TryRun(WriteView view, Arguments arguments)
    {
        try
        {
            RunOrReplyError(view, arguments);
            return true;
        }
        catch (ReplyTooLargeException)
        {
            _reply.Clear();
            return false;
        }
    }

    private void RunOrReplyError(WriteView view, Arguments arguments)
    {
        int start = _reply.Length;
        try
        {
            if (arguments.Count > 0 && _inner.Find(arguments[0]) is { } command)
                Run(command, view, arguments, _reply);
            else
                Run(view, arguments, _reply);
        }
        catch (CommandException e)
        {
            _reply.Truncate(start);
            _reply.Error(e.Message);
        }
    }

    /// <exception cref="CommandException">The command was rejected.</exception>
    /// <exception cref="ReplyTooLargeException">The command ran, but its reply is too large.</exception>
    internal static void Run(WriteView view, Arguments arguments, RespWriter reply)
    {
        CommandSpec? spec = arguments.Count == 0 ? null : CommandTable.Find(arguments[0]);
        if (spec is null)
            throw new CommandException(CommandTable.Unsupported(arguments.Count == 0 ? default : arguments[0]));
        Run(spec, view, arguments, reply);
    }

    private static void Run(CommandSpec spec, WriteView view, Arguments arguments, RespWriter reply)
    {
        if (!spec.Accepts(arguments.Count))
            throw CommandException.WrongArity(spec.Name);
        if (spec.Write is { } write)
            write(view, arguments, reply);
        else
            spec.Read!(view.Read, arguments, reply);
    }

    private Arguments Words(Command command)
    {
        if (_items.Length < command.Args.Count)
            _items = new ReadOnlyMemory<byte>[command.Args.Count];
        for (int i = 0; i < command.Args.Count; i++)
            _items[i] = command.Args[i].Memory;
        return new Arguments(_items, command.Args.Count);
    }

    private void ReplaceReplyWithError(string error)
    {
        _reply.Clear();
        _reply.Error(error);
    }
}
