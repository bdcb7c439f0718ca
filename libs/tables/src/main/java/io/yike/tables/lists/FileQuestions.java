package io.yike.tables.lists;

import io.yike.tables.lists.ImportQuestion.Option;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Collects the questions about one file, with the request's answers. A question without an answer always stops an
/// import, and a dry run assumes its first option.
public final class FileQuestions {

    private static final int OPTIONS_IN_A_MESSAGE = 100;

    private final Map<String, String> answers;
    private final boolean mayStayOpen;
    private final List<ImportQuestion> asked = new ArrayList<>();

    /// Starts without questions.
    ///
    /// @param answers by the name of the request's parameter
    /// @param mayStayOpen whether the caller wants the questions instead of a refusal
    public FileQuestions(Map<String, String> answers, boolean mayStayOpen) {
        this.answers = answers;
        this.mayStayOpen = mayStayOpen;
    }

    /// Returns the request's answer, or null.
    public @Nullable String answer(String parameter) {
        return answers.get(parameter);
    }

    /// How an import is refused if a question has no answer.
    ///
    /// @param field the field or parameter that the problem is about
    public record Unanswered(String field, String code, String reason) {}

    /// Asks a question, and returns the answer. A parameter is asked for once, however many rows raise its question.
    public String ask(String parameter, String reason, List<Option> options) {
        return ask(parameter, new Unanswered(parameter, "required", reason), options);
    }

    /// Like [#ask(String, String, List)], for a question with a problem code of its own.
    public String ask(String parameter, Unanswered refusal, List<Option> options) {
        boolean isNew = !has(parameter);
        String answer = askForAny(parameter, refusal, options);
        if (isNew && options.stream().noneMatch(option -> option.value().equals(answer))) {
            throw new UnclearList(parameter, "not_allowed", howToAnswer());
        }
        return answer;
    }

    /// Asks a question whose options are only suggestions. The caller checks the answer.
    public String askForAny(String parameter, Unanswered refusal, List<Option> options) {
        String answer = answers.get(parameter);
        if (!has(parameter)) {
            asked.add(new ImportQuestion(parameter, options, answer));
        }
        if (answer == null && !mayStayOpen) {
            throw new UnclearList(refusal.field(), refusal.code(), refusal.reason() + ". " + howToAnswer());
        }
        return answer == null ? options.getFirst().value() : answer;
    }

    public boolean has(String parameter) {
        return asked.stream().anyMatch(question -> question.parameter().equals(parameter));
    }

    private String howToAnswer() {
        return asked.getLast().options().stream()
                .limit(OPTIONS_IN_A_MESSAGE)
                .map(option -> option.label().isEmpty() || option.label().equals(option.value())
                        ? option.value()
                        : option.value() + " (" + option.label() + ")")
                .collect(Collectors.joining(", ", "Set " + asked.getLast().parameter() + " to one of: ", ""));
    }

    /// Returns the questions in the order in which they were recorded.
    public List<ImportQuestion> list() {
        return List.copyOf(asked);
    }
}
