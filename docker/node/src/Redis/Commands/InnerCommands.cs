namespace Elastickv.Node.Redis.Commands;

/// <summary>
/// Internal commands that carry non-Redis requests through the log and between nodes. They are accepted only on
/// forwarding connections, not from Redis clients.
/// </summary>
public sealed class InnerCommands(params CommandSpec[] commands)
{
    public static InnerCommands None { get; } = new();

    public CommandSpec? Find(ReadOnlySpan<byte> name)
    {
        foreach (CommandSpec command in commands)
        {
            if (System.Text.Ascii.Equals(name, command.Name))
                return command;
        }

        return null;
    }
}
