using Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;
using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Models;

internal sealed class ForeignModelTests
{
    [Test]
    public void The_wrapper_returns_the_results_of_the_wrapped_model()
    {
        var model = new ForeignModel<long>(new CounterModel());
        var add = CallScript.Calls("add 2")[0];

        Assert.That((model.Accepts(add), model.IsReadOnly(add), model.Step(5, add, out var next), next), Is.EqualTo((true, false, true, 7L)));
    }

    [Test]
    public void A_model_exception_is_reported_in_one_line_with_the_operation()
    {
        const string Expected = "the model broken failed on #1 (add 2 by process 0): InvalidOperationException: two lines";
        var model = new ForeignModel<long>(new Broken());
        var add = CallScript.Calls("add 2")[0];

        Assert.That(() => model.Step(0, add, out _), Throws.TypeOf<ModelFailedException>().With.Message.EqualTo(Expected));
        Assert.That(() => model.Accepts(add), Throws.TypeOf<ModelFailedException>().With.Message.EqualTo(Expected));
    }

    [Test]
    public void A_model_failure_is_found_inside_nested_aggregate_exceptions()
    {
        var other = new IOException();
        var failure = new ModelFailedException("failed", other);
        Exception[] thrown = [failure, new AggregateException(other, new AggregateException(failure)), other, new AggregateException(other)];

        Assert.That(thrown.Select(ModelFailedException.In), Is.EqualTo(new[] { failure, failure, null, null }));
    }

    private sealed class Broken : IModel<long>
    {
        public string Name => "broken";

        public long Initial => 0;

        public bool Step(long state, in Call call, out long next) => throw new InvalidOperationException("two\nlines");

        public bool IsReadOnly(in Call call) => false;

        public bool IsObservation(in Call call) => false;

        public bool Accepts(in Call call) => Step(0, call, out _);
    }
}
