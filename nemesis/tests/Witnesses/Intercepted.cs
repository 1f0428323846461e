using System.Diagnostics.CodeAnalysis;
using System.Reflection;

namespace Elastickv.Jepsen.Nemesis.Tests.Witnesses;

/// <summary>Forwards the calls of an interface to an object, except those that a test answers itself.</summary>
[SuppressMessage("Performance", "CA1852", Justification = "DispatchProxy derives a class from it at run time.")]
internal class Intercepted : DispatchProxy
{
    private Func<MethodInfo, object?[], object?> _answer = null!;

    /// <param name="inner">What gets the other calls.</param>
    /// <param name="answer">Gets the member's name and the arguments; returns null to forward the call.</param>
    public static T Of<T>(T inner, Func<string, object?[], object?> answer)
        where T : class
    {
        var proxy = Create<T, Intercepted>();
        ((Intercepted)(object)proxy)._answer = (method, arguments) => answer(method.Name, arguments)
            ?? method.Invoke(inner, BindingFlags.DoNotWrapExceptions, binder: null, arguments, culture: null);
        return proxy;
    }

    protected override object? Invoke(MethodInfo? targetMethod, object?[]? args) => _answer(targetMethod!, args ?? []);
}
