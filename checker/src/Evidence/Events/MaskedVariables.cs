using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>Keeps the values of the nodes' variables out of reports and printed commands. Plans keep them.</summary>
internal static class MaskedVariables
{
    public const string Option = "--node-env", Mask = "***";

    /// <summary>Masks the value in <c>NAME=VALUE</c>.</summary>
    public static string Format(string variable) =>
        variable.Split('=', 2) is [var name, _] && !Variables.IsHarmless(name) ? $"{name}={Mask}" : variable;

    /// <summary>Returns the argument that sets a variable again. Without a value, the environment gives it.</summary>
    public static string FormatArgument(string variable) =>
        $"{Option}={(variable.Split('=', 2) is [var name, _] && !Variables.IsHarmless(name) ? name : variable)}";
}
