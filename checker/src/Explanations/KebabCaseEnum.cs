using System.Text.Json;
using System.Text.Json.Serialization;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>Serializes an enum as a kebab-case string, as in known-issues files.</summary>
internal sealed class KebabCaseEnum<T>()
    : JsonStringEnumConverter<T>(JsonNamingPolicy.KebabCaseLower, allowIntegerValues: false)
    where T : struct, Enum;
