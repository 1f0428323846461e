using Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Models;

/// <summary>
/// Wraps a user-supplied model so that its exceptions are reported as failures of that model, not of the suite.
/// </summary>
internal sealed class ForeignModel<TState>(IModel<TState> model) : IModel<TState>
    where TState : notnull, IEquatable<TState>
{
    public string Name => model.Name;

    public TState Initial => model.Initial;

    public bool Step(TState state, in Call call, out TState next)
    {
        try
        {
            return model.Step(state, call, out next);
        }
        catch (Exception e)
        {
            throw Failure(call, e);
        }
    }

    public bool IsReadOnly(in Call call) => Ask(model.IsReadOnly, call);

    public bool IsObservation(in Call call) => Ask(model.IsObservation, call);

    public bool Accepts(in Call call) => Ask(model.Accepts, call);

    public long BytesOf(TState state) => model.BytesOf(state);

    private bool Ask(Question question, in Call call)
    {
        try
        {
            return question(call);
        }
        catch (Exception e)
        {
            throw Failure(call, e);
        }
    }

    private ModelFailedException Failure(in Call call, Exception e) =>
        new($"the model {model.Name} failed on {CallText.Of(call)}: {e.GetType().Name}: {e.Message.ReplaceLineEndings(" ")}", e);

    private delegate bool Question(in Call call);
}
