using System.Text.Json;

namespace Elastickv.Jepsen.Harness.Plans.Files;

/// <summary>Rephrases JSON errors for people who edit plan files, without .NET type names.</summary>
internal static class PlanJsonError
{
    /// <summary>Returns a one-sentence explanation, with the JSON path if known.</summary>
    public static string Explain(JsonException exception)
    {
        var message = Reason(WithoutLocation(exception.Message));
        return exception.Path is null or "$" ? message : $"at {exception.Path}: {message}";
    }

    private static string Reason(string message)
    {
        if (message.Contains("could not be mapped to any .NET member", StringComparison.Ordinal))
            return $"{Quoted(message)} is not a known field.";
        if (message.Contains("missing required properties", StringComparison.Ordinal))
            return $"it lacks {Quoted(message)}.";
        if (message.StartsWith("Duplicate property", StringComparison.Ordinal))
            return $"{Quoted(message)} is given twice.";
        if (message.Contains("could not be converted to", StringComparison.Ordinal))
            return "the value has the wrong type.";
        return message.Contains("does not contain any JSON tokens", StringComparison.Ordinal) ? "it is empty." : message;
    }

    /// <summary>Extracts the quoted property names from a message, skipping type names, which contain a dot.</summary>
    private static string Quoted(string message) =>
        string.Join(", ", message.Split('\'').Where((part, number) => number % 2 == 1 && !part.Contains('.', StringComparison.Ordinal)));

    /// <summary>Removes the path, line and byte position from a serializer message.</summary>
    private static string WithoutLocation(string message)
    {
        var end = message.IndexOf(" Path: ", StringComparison.Ordinal);
        return end < 0 ? message : message[..end];
    }
}
