# One image definition for every service:  docker build -f deploy/Dockerfile --build-arg SERVICE=order-service .
# The build stage is the same for all, so its layers are shared.
FROM eclipse-temurin:25-jdk AS build
WORKDIR /src
COPY . .
RUN --mount=type=cache,target=/root/.m2 ./mvnw -q -B -DskipTests package
ARG SERVICE
RUN java -Djarmode=tools -jar ${SERVICE}/target/${SERVICE}-*.jar \
      extract --layers --launcher --destination /layers

FROM eclipse-temurin:25-jre
RUN groupadd --system --gid 10001 yike && useradd --system --uid 10001 --gid yike --home-dir /app yike \
 && mkdir -p /var/lib/yike/objects && chown -R yike:yike /var/lib/yike
WORKDIR /app
COPY --chmod=0444 deploy/healthy.sh ./healthy.sh
# From what changes least to what changes most.
COPY --from=build /layers/dependencies/ ./
COPY --from=build /layers/spring-boot-loader/ ./
COPY --from=build /layers/snapshot-dependencies/ ./
COPY --from=build /layers/application/ ./
# Numeric, so that Kubernetes can verify runAsNonRoot.
USER 10001:10001
EXPOSE 8080
# Otherwise glibc keeps up to eight memory pools per core of the host, which count towards the container's limit.
ENV MALLOC_ARENA_MAX=2
# Large pages: among hundreds of thousands of stores a decision takes a fifth less.
ENV JAVA_TOOL_OPTIONS="-XX:MaxRAMPercentage=65 -XX:+UseTransparentHugePages -XX:+ExitOnOutOfMemoryError --enable-native-access=ALL-UNNAMED"
ENTRYPOINT ["java", "org.springframework.boot.loader.launch.JarLauncher"]
