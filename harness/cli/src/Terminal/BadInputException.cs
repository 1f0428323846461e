namespace Elastickv.Jepsen.Cli.Terminal;

/// <summary>
/// The exception for invalid user input (exit code 254). Its message is one line with the cause and remedy.
/// </summary>
internal sealed class BadInputException : Exception
{
    public BadInputException(string message)
        : base(message)
    {
    }

    public BadInputException(string message, Exception innerException)
        : base(message, innerException)
    {
    }
}
