using System.Text.Json;
using System.Text.Json.Serialization;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>Spells an enumeration as a known-issues file does.</summary>
internal sealed class KebabCaseEnum<T>()
    : JsonStringEnumConverter<T>(JsonNamingPolicy.KebabCaseLower, allowIntegerValues: false)
    where T : struct, Enum;
