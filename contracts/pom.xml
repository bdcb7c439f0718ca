<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.yike</groupId>
    <artifactId>yike</artifactId>
    <version>${revision}</version>
    <relativePath>../pom.xml</relativePath>
  </parent>

  <artifactId>contracts</artifactId>
  <name>Yike contracts</name>

  <dependencies>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-webmvc</artifactId>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-validation</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <dependency>
      <!-- For the bundled documents, which the build writes. -->
      <groupId>tools.jackson.dataformat</groupId>
      <artifactId>jackson-dataformat-yaml</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.data</groupId>
      <artifactId>spring-data-commons</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-test</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.networknt</groupId>
      <artifactId>json-schema-validator</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <!-- All classes are generated: event records from the schemas, and API types from OpenAPI. -->
    <sourceDirectory>${project.build.directory}/generated-sources/java</sourceDirectory>
    <resources>
      <resource>
        <directory>${project.basedir}/openapi</directory>
        <targetPath>io/yike/contracts/openapi</targetPath>
      </resource>
      <resource>
        <directory>${project.build.directory}/generated-resources/bundled</directory>
        <targetPath>io/yike/contracts/bundled</targetPath>
      </resource>
      <resource>
        <directory>${project.basedir}/events</directory>
        <targetPath>io/yike/contracts/events</targetPath>
      </resource>
      <resource>
        <directory>${project.basedir}</directory>
        <includes>
          <include>asyncapi.yaml</include>
          <include>free-text.yaml</include>
        </includes>
        <targetPath>io/yike/contracts</targetPath>
      </resource>
      <resource>
        <directory>${project.build.directory}/generated-resources/access</directory>
        <targetPath>io/yike/contracts</targetPath>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <dependencies>
          <dependency>
            <groupId>org.openapitools</groupId>
            <artifactId>openapi-generator</artifactId>
            <version>${openapi-generator.version}</version>
          </dependency>
        </dependencies>
        <executions>
          <execution>
            <!-- Most other modules wait for this one, so its generators run side by side. -->
            <id>generate</id>
            <phase>generate-sources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <parallel>
                  <sequential>
                    <!-- The interfaces, models and clients of the OpenAPI documents. -->
                    <mkdir dir="${project.build.directory}/generator-classes"/>
                    <javac srcdir="${project.basedir}/src/build/generator" destdir="${project.build.directory}/generator-classes" classpathref="maven.plugin.classpath" includeantruntime="false">
                      <compilerarg value="-proc:none"/>
                    </javac>
                    <java classname="io.yike.contracts.build.ApiTypes" dir="${project.basedir}" fork="true" failonerror="true" output="${project.build.directory}/openapi-generator.log" logError="true">
                      <jvmarg line="-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmn256m -XX:MetaspaceSize=128m ${jvm.pages} -Dorg.slf4j.simpleLogger.defaultLogLevel=error"/>
                      <classpath path="${project.build.directory}/generator-classes"/>
                      <classpath refid="maven.plugin.classpath"/>
                      <arg file="${project.basedir}"/>
                      <arg file="${project.build.directory}/generated-sources"/>
                    </java>
                  </sequential>
                  <sequential>
                    <mkdir dir="${project.build.directory}/build-classes"/>
                    <javac srcdir="${project.basedir}/src/build/java" destdir="${project.build.directory}/build-classes" classpathref="maven.compile.classpath" includeantruntime="false"/>
                    <!-- A record for each event schema. -->
                    <uptodate property="records.unchanged" targetfile="${project.build.directory}/generated-sources/java/io/yike/contracts/event/package-info.java">
                      <srcfiles dir="${project.basedir}" includes="events/*.schema.json src/build/** pom.xml"/>
                      <srcfiles file="${project.basedir}/../pom.xml"/>
                    </uptodate>
                    <java unless:set="records.unchanged" xmlns:unless="ant:unless" classname="io.yike.contracts.build.EventRecords" fork="true" logError="true" failonerror="true">
                      <jvmarg line="-XX:TieredStopAtLevel=1 -XX:+UseSerialGC"/>
                      <classpath path="${project.build.directory}/build-classes"/>
                      <classpath refid="maven.compile.classpath"/>
                      <arg file="${project.basedir}/events"/>
                      <arg file="${project.build.directory}/generated-sources/java"/>
                    </java>
                    <!-- Self-contained OpenAPI documents: one per service, and a combined one. -->
                    <uptodate property="bundles.unchanged" targetfile="${project.build.directory}/generated-resources/bundled/yike.yaml">
                      <srcfiles dir="${project.basedir}" includes="openapi/*.yaml access/*.yaml events/* src/build/** pom.xml"/>
                      <srcfiles file="${project.basedir}/../pom.xml"/>
                    </uptodate>
                    <concat unless:set="bundles.unchanged" xmlns:unless="ant:unless" destfile="${project.build.directory}/generated-resources/access/access.yaml" binary="true">
                      <fileset dir="${project.basedir}/access" includes="*.yaml"/>
                    </concat>
                    <java unless:set="bundles.unchanged" xmlns:unless="ant:unless" classname="io.yike.contracts.build.Bundles" fork="true" logError="true" failonerror="true">
                      <jvmarg line="-XX:TieredStopAtLevel=1 -XX:+UseSerialGC"/>
                      <classpath path="${project.build.directory}/build-classes"/>
                      <classpath refid="maven.compile.classpath"/>
                      <arg file="${project.basedir}"/>
                      <arg file="${project.build.directory}/generated-resources/bundled"/>
                      <arg file="${project.build.directory}/generated-resources/access/access.yaml"/>
                    </java>
                  </sequential>
                </parallel>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-compile</id>
            <configuration>
              <!-- Everything in main is generated: the checks apply only to written code. -->
              <showWarnings>false</showWarnings>
              <compilerArgs combine.self="override">
                <arg>-Xlint:none</arg>
              </compilerArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
