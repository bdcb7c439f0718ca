package io.yike.tables.lists;

import io.yike.tables.lists.ImportQuestion.Option;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Collects the questions about one file, with the request's answers.
public final class FileQuestions {

    /// A person is never asked more than this about one file.
    private static final int MAX_QUESTIONS = 5;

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

    /// Records a question that takes any answer.
    public void offer(String parameter, List<Option> options) {
        asked.add(new ImportQuestion(parameter, options, answers.get(parameter)));
    }

    /// Records a question, and returns its answer, or else the first option.
    public String choose(String parameter, List<Option> options) throws UnclearList {
        offer(parameter, options);
        String answer = answers.getOrDefault(parameter, options.getFirst().value());
        if (options.stream().noneMatch(option -> option.value().equals(answer))) {
            throw new UnclearList(parameter, "not_allowed", howToAnswer());
        }
        return answer;
    }

    /// Asks a question that a real import must answer, and returns the answer. A dry run assumes the first option.
    /// A parameter is asked for once, however many rows raise its question.
    public String ask(String parameter, String reason, List<Option> options) throws UnclearList {
        if (asked.stream().anyMatch(question -> question.parameter().equals(parameter))) {
            return answers.getOrDefault(parameter, options.getFirst().value());
        }
        String answer = choose(parameter, options);
        requireAnswer(parameter, "required", reason);
        return answer;
    }

    /// Refuses the file if the last question has no answer.
    public void requireAnswer(String field, String code, String reason) throws UnclearList {
        if (asked.getLast().answer() == null && !mayStayOpen) {
            throw new UnclearList(field, code, reason + ". " + howToAnswer());
        }
    }

    private String howToAnswer() {
        return asked.getLast().options().stream()
                .limit(OPTIONS_IN_A_MESSAGE)
                .map(option -> option.label().isEmpty() || option.label().equals(option.value())
                        ? option.value()
                        : option.value() + " (" + option.label() + ")")
                .collect(Collectors.joining(", ", "Set " + asked.getLast().parameter() + " to one of: ", ""));
    }

    /// Returns the questions in the order in which they were recorded, and at most five of them.
    ///
    /// @param dispensable the parameters of the questions to leave out of a longer list, least important first
    public List<ImportQuestion> list(String... dispensable) {
        List<ImportQuestion> kept = new ArrayList<>(asked);
        for (int i = 0; i < dispensable.length && kept.size() > MAX_QUESTIONS; i++) {
            String parameter = dispensable[i];
            kept.removeIf(question -> question.parameter().equals(parameter));
        }
        return List.copyOf(kept);
    }
}
