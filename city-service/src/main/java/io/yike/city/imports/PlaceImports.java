package io.yike.city.imports;

import io.yike.city.register.CategoryMatcher;
import io.yike.city.rules.Rulebooks;
import io.yike.city.rules.Rules;
import io.yike.facts.CityFacts;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.tables.lists.ListImports;
import io.yike.tables.lists.Upload;
import io.yike.tables.places.Area;
import io.yike.tables.places.ListedPlaces.Surroundings;
import java.util.function.Function;
import org.springframework.core.io.Resource;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;

/// Receives the operator's lists of places, and knows the area in which they must lie.
@Component
public class PlaceImports {

    private final ListImports lists;
    private final CityFacts facts;
    private final Rulebooks rulebooks;
    private final Idempotency idempotency;
    private final CurrentCaller currentCaller;

    PlaceImports(
            ListImports lists,
            CityFacts facts,
            Rulebooks rulebooks,
            Idempotency idempotency,
            CurrentCaller currentCaller) {
        this.lists = lists;
        this.facts = facts;
        this.rulebooks = rulebooks;
        this.idempotency = idempotency;
        this.currentCaller = currentCaller;
    }

    /// Runs an import once for each key. A dry run has its own transaction, and does not use up the key.
    public <T> ResponseEntity<T> once(
            String operation, String key, Resource body, Class<T> type, Function<Upload, ResponseEntity<T>> importing) {
        currentCaller.get().require(Role.OPERATOR);
        return lists.receive(
                body,
                upload -> upload.isDryRun()
                        ? importing.apply(upload)
                        : idempotency.once(
                                operation,
                                key,
                                upload.hash(upload.answers().toString()),
                                type,
                                () -> importing.apply(upload)));
    }

    /// Returns the city's surroundings, or the rulebook's area if it has one.
    public Surroundings surroundings() {
        Rules.Area area = rulebooks.rules().area();
        Surroundings city = Surroundings.of(facts);
        return area == null ? city : city.within(new Area(area.south(), area.west(), area.north(), area.east()));
    }

    /// Returns what maps a file's trade names to the rulebook's categories.
    public CategoryMatcher kinds() {
        return new CategoryMatcher(rulebooks.rules().aliasesByCategory());
    }
}
