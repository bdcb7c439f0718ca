package io.yike.gateway.pages;

import io.yike.facts.CityFacts;
import io.yike.facts.LanguageFiles;
import io.yike.gateway.brand.Brand;
import io.yike.gateway.brand.SavedBrand;
import io.yike.pagefiles.OwnTexts;
import io.yike.pagefiles.PageFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/// Holds the web apps' files, and makes them again when an operator has uploaded texts.
@Component
public class CurrentPages {

    private record Made(Map<String, Map<String, String>> uploaded, PageFiles files) {}

    private final PageFiles.BuiltIn builtIn;
    private final LanguageFiles onServer;
    private final SavedBrand brand;
    private final String country;
    private volatile Made made;

    CurrentPages(
            @Value("${yike.gateway.pages.folder:}") String folder,
            @Value("${yike.city.language-folder:}") String languageFolder,
            SavedBrand brand,
            CityFacts city)
            throws IOException {
        this.builtIn = PageFiles.load(folder.isBlank() ? null : Path.of(folder));
        this.onServer = LanguageFiles.read(languageFolder);
        this.brand = brand;
        this.country = city.country();
        this.made = new Made(Map.of(), new PageFiles(builtIn, new OwnTexts(onServer, Map.of(), country)));
    }

    PageFiles lastKnown() {
        return made.files();
    }

    /// Refreshes the uploaded texts, and returns the files. Never fails.
    Mono<PageFiles> current() {
        return brand.current().flatMap(this::of);
    }

    /// Returns the files with the texts of this branding. Compressing new ones would block the event loop.
    public Mono<PageFiles> of(Brand current) {
        Made known = made;
        return known.uploaded().equals(current.texts())
                ? Mono.just(known.files())
                : Mono.fromSupplier(() -> make(current.texts())).subscribeOn(Schedulers.boundedElastic());
    }

    private synchronized PageFiles make(Map<String, Map<String, String>> uploaded) {
        PageFiles files = made.uploaded().equals(uploaded)
                ? made.files()
                : new PageFiles(builtIn, new OwnTexts(onServer, uploaded, country));
        made = new Made(uploaded, files);
        return files;
    }
}
