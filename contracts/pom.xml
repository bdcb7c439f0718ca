<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.yike</groupId>
    <artifactId>yike</artifactId>
    <version>0.1.0-SNAPSHOT</version>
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
    <!-- Nobody writes classes here: those of the events are made from the schemas, like those of the operations. -->
    <sourceDirectory>${project.build.directory}/generated-sources/events</sourceDirectory>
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
        <executions>
          <execution>
            <!-- What was generated last from a contract is older than it, or than the POMs that say how: else it is left as it is. -->
            <id>find-unchanged-contracts</id>
            <phase>initialize</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <exportAntProperties>true</exportAntProperties>
              <target>
                <property name="generated" location="${project.build.directory}/generated-sources"/>
                <fileset id="how" dir="${project.basedir}/.." includes="pom.xml contracts/pom.xml"/>
                <uptodate property="unchanged.order" targetfile="${generated}/order-client/.openapi-generator/order-service.yaml-order-client.sha256">
                  <srcfiles dir="${project.basedir}/openapi" includes="common.yaml order-service.yaml"/>
                  <srcfiles refid="how"/>
                </uptodate>
                <uptodate property="unchanged.store" targetfile="${generated}/store-client/.openapi-generator/store-service.yaml-store-client.sha256">
                  <srcfiles dir="${project.basedir}/openapi" includes="common.yaml store-service.yaml"/>
                  <srcfiles refid="how"/>
                </uptodate>
                <uptodate property="unchanged.dispatch" targetfile="${generated}/dispatch-client/.openapi-generator/dispatch-service.yaml-dispatch-client.sha256">
                  <srcfiles dir="${project.basedir}/openapi" includes="common.yaml dispatch-service.yaml"/>
                  <srcfiles refid="how"/>
                </uptodate>
                <uptodate property="unchanged.identity" targetfile="${generated}/identity-client/.openapi-generator/identity-service.yaml-identity-client.sha256">
                  <srcfiles dir="${project.basedir}/openapi" includes="common.yaml identity-service.yaml"/>
                  <srcfiles refid="how"/>
                </uptodate>
                <uptodate property="unchanged.recycling" targetfile="${generated}/recycling-client/.openapi-generator/recycling-service.yaml-recycling-client.sha256">
                  <srcfiles dir="${project.basedir}/openapi" includes="common.yaml recycling-service.yaml"/>
                  <srcfiles refid="how"/>
                </uptodate>
                <uptodate property="unchanged.webhook" targetfile="${generated}/webhook-server/.openapi-generator/webhook-service.yaml-webhook-server.sha256">
                  <srcfiles dir="${project.basedir}/openapi" includes="common.yaml webhook-service.yaml"/>
                  <srcfiles refid="how"/>
                </uptodate>
                <uptodate property="unchanged.booking" targetfile="${generated}/booking-client/.openapi-generator/booking-service.yaml-booking-client.sha256">
                  <srcfiles dir="${project.basedir}/openapi" includes="common.yaml booking-service.yaml"/>
                  <srcfiles refid="how"/>
                </uptodate>
                <uptodate property="unchanged.city" targetfile="${generated}/city-server/.openapi-generator/city-service.yaml-city-server.sha256">
                  <srcfiles dir="${project.basedir}/openapi" includes="common.yaml city-service.yaml"/>
                  <srcfiles refid="how"/>
                </uptodate>
                <uptodate property="unchanged.events" targetfile="${generated}/events/io/yike/contracts/event/package-info.java">
                  <srcfiles dir="${project.basedir}" includes="events/*.schema.json src/build/**"/>
                  <srcfiles refid="how"/>
                </uptodate>
                <uptodate property="unchanged.bundles" targetfile="${project.build.directory}/generated-resources/bundled/yike.yaml">
                  <srcfiles dir="${project.basedir}" includes="openapi/*.yaml access/*.yaml events/* src/build/**"/>
                  <srcfiles refid="how"/>
                </uptodate>
                <uptodate property="unchanged.operations" targetfile="${generated}/operations-server/.openapi-generator/operations.yaml-operations-server.sha256">
                  <srcfiles dir="${project.basedir}/openapi" includes="common.yaml operations.yaml"/>
                  <srcfiles refid="how"/>
                </uptodate>
                <uptodate property="unchanged.checkouts" targetfile="${generated}/checkouts-server/.openapi-generator/checkouts.yaml-checkouts-server.sha256">
                  <srcfiles dir="${project.basedir}/openapi" includes="common.yaml checkouts.yaml"/>
                  <srcfiles refid="how"/>
                </uptodate>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- A record for each event, from its schema. It runs on the JDK of Maven, which may be 17. -->
            <id>event-records</id>
            <phase>generate-sources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <mkdir dir="${project.build.directory}/build-classes"/>
                <javac srcdir="${project.basedir}/src/build/java" destdir="${project.build.directory}/build-classes" classpathref="maven.compile.classpath" includeantruntime="false"/>
                <java unless:set="unchanged.events" xmlns:unless="ant:unless" classname="io.yike.contracts.build.EventRecords" fork="true" failonerror="true">
                  <jvmarg line="-XX:TieredStopAtLevel=1 -XX:+UseSerialGC"/>
                  <classpath path="${project.build.directory}/build-classes"/>
                  <classpath refid="maven.compile.classpath"/>
                  <arg file="${project.basedir}/events"/>
                  <arg file="${project.build.directory}/generated-sources/events"/>
                </java>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- Documents that refer to no other file: one for each service, and one for all. -->
            <id>bundles</id>
            <phase>generate-resources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target unless="unchanged.bundles">
                <concat destfile="${project.build.directory}/generated-resources/access/access.yaml" binary="true">
                  <fileset dir="${project.basedir}/access" includes="*.yaml"/>
                </concat>
                <java classname="io.yike.contracts.build.Bundles" fork="true" failonerror="true">
                  <jvmarg line="-XX:TieredStopAtLevel=1 -XX:+UseSerialGC"/>
                  <classpath path="${project.build.directory}/build-classes"/>
                  <classpath refid="maven.compile.classpath"/>
                  <arg file="${project.basedir}"/>
                  <arg file="${project.build.directory}/generated-resources/bundled"/>
                  <arg file="${project.build.directory}/generated-resources/access/access.yaml"/>
                </java>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.openapitools</groupId>
        <artifactId>openapi-generator-maven-plugin</artifactId>
        <configuration>
          <generatorName>spring</generatorName>
          <cleanupOutput>true</cleanupOutput>
          <generateSupportingFiles>false</generateSupportingFiles>
          <generateApiTests>false</generateApiTests>
          <generateModelTests>false</generateModelTests>
          <generateApiDocumentation>false</generateApiDocumentation>
          <generateModelDocumentation>false</generateModelDocumentation>
          <!-- A type of the wire is not the one of the domain that has its name. -->
          <modelNameSuffix>Json</modelNameSuffix>
          <configOptions>
            <interfaceOnly>true</interfaceOnly>
            <useSpringBoot4>true</useSpringBoot4>
            <useJackson3>true</useJackson3>
            <useJspecify>true</useJspecify>
            <useSealed>true</useSealed>
            <openApiNullable>false</openApiNullable>
            <useTags>true</useTags>
            <skipDefaultInterface>true</skipDefaultInterface>
            <documentationProvider>none</documentationProvider>
            <annotationLibrary>none</annotationLibrary>
            <hideGenerationTimestamp>true</hideGenerationTimestamp>
            <generateJsonIncludeAnnotations>false</generateJsonIncludeAnnotations>
            <generateJsonSetterNullsAnnotations>false</generateJsonSetterNullsAnnotations>
          </configOptions>
        </configuration>
        <executions>
          <execution>
            <id>order-server</id>
            <goals>
              <goal>generate</goal>
            </goals>
            <configuration>
              <inputSpec>${project.basedir}/openapi/order-service.yaml</inputSpec>
              <skip>${unchanged.order}</skip>
              <apiPackage>io.yike.contracts.order.api</apiPackage>
              <modelPackage>io.yike.contracts.order.model</modelPackage>
              <output>${project.build.directory}/generated-sources/order-server</output>
            </configuration>
          </execution>
          <execution>
            <id>order-client</id>
            <goals>
              <goal>generate</goal>
            </goals>
            <configuration>
              <inputSpec>${project.basedir}/openapi/order-service.yaml</inputSpec>
              <skip>${unchanged.order}</skip>
              <apiPackage>io.yike.contracts.order.client</apiPackage>
              <modelPackage>io.yike.contracts.order.model</modelPackage>
              <library>spring-http-interface</library>
              <generateModels>false</generateModels>
              <output>${project.build.directory}/generated-sources/order-client</output>
              <configOptions combine.children="append">
                <configPackage>io.yike.contracts.order.client</configPackage>
                <springHttpClientAdapter>rest-client</springHttpClientAdapter>
              </configOptions>
            </configuration>
          </execution>
          <execution>
            <id>store-server</id>
            <goals>
              <goal>generate</goal>
            </goals>
            <configuration>
              <inputSpec>${project.basedir}/openapi/store-service.yaml</inputSpec>
              <skip>${unchanged.store}</skip>
              <apiPackage>io.yike.contracts.store.api</apiPackage>
              <modelPackage>io.yike.contracts.store.model</modelPackage>
              <output>${project.build.directory}/generated-sources/store-server</output>
            </configuration>
          </execution>
          <execution>
            <id>store-client</id>
            <goals>
              <goal>generate</goal>
            </goals>
            <configuration>
              <inputSpec>${project.basedir}/openapi/store-service.yaml</inputSpec>
              <skip>${unchanged.store}</skip>
              <apiPackage>io.yike.contracts.store.client</apiPackage>
              <modelPackage>io.yike.contracts.store.model</modelPackage>
              <library>spring-http-interface</library>
              <generateModels>false</generateModels>
              <output>${project.build.directory}/generated-sources/store-client</output>
              <configOptions combine.children="append">
                <configPackage>io.yike.contracts.store.client</configPackage>
                <springHttpClientAdapter>rest-client</springHttpClientAdapter>
              </configOptions>
            </configuration>
          </execution>
          <execution>
            <id>dispatch-server</id>
            <goals>
              <goal>generate</goal>
            </goals>
            <configuration>
              <inputSpec>${project.basedir}/openapi/dispatch-service.yaml</inputSpec>
              <skip>${unchanged.dispatch}</skip>
              <apiPackage>io.yike.contracts.dispatch.api</apiPackage>
              <modelPackage>io.yike.contracts.dispatch.model</modelPackage>
              <output>${project.build.directory}/generated-sources/dispatch-server</output>
            </configuration>
          </execution>
          <execution>
            <id>dispatch-client</id>
            <goals>
              <goal>generate</goal>
            </goals>
            <configuration>
              <inputSpec>${project.basedir}/openapi/dispatch-service.yaml</inputSpec>
              <skip>${unchanged.dispatch}</skip>
              <apiPackage>io.yike.contracts.dispatch.client</apiPackage>
              <modelPackage>io.yike.contracts.dispatch.model</modelPackage>
              <library>spring-http-interface</library>
              <generateModels>false</generateModels>
              <output>${project.build.directory}/generated-sources/dispatch-client</output>
              <configOptions combine.children="append">
                <configPackage>io.yike.contracts.dispatch.client</configPackage>
                <springHttpClientAdapter>rest-client</springHttpClientAdapter>
              </configOptions>
            </configuration>
          </execution>
          <execution>
            <id>identity-server</id>
            <goals>
              <goal>generate</goal>
            </goals>
            <configuration>
              <inputSpec>${project.basedir}/openapi/identity-service.yaml</inputSpec>
              <skip>${unchanged.identity}</skip>
              <apiPackage>io.yike.contracts.identity.api</apiPackage>
              <modelPackage>io.yike.contracts.identity.model</modelPackage>
              <output>${project.build.directory}/generated-sources/identity-server</output>
            </configuration>
          </execution>
          <execution>
            <id>identity-client</id>
            <goals>
              <goal>generate</goal>
            </goals>
            <configuration>
              <inputSpec>${project.basedir}/openapi/identity-service.yaml</inputSpec>
              <skip>${unchanged.identity}</skip>
              <apiPackage>io.yike.contracts.identity.client</apiPackage>
              <modelPackage>io.yike.contracts.identity.model</modelPackage>
              <library>spring-http-interface</library>
              <generateModels>false</generateModels>
              <output>${project.build.directory}/generated-sources/identity-client</output>
              <configOptions combine.children="append">
                <configPackage>io.yike.contracts.identity.client</configPackage>
                <springHttpClientAdapter>rest-client</springHttpClientAdapter>
              </configOptions>
            </configuration>
          </execution>
          <execution>
            <id>operations-server</id>
            <goals>
              <goal>generate</goal>
            </goals>
            <configuration>
              <inputSpec>${project.basedir}/openapi/operations.yaml</inputSpec>
              <skip>${unchanged.operations}</skip>
              <apiPackage>io.yike.contracts.operations.api</apiPackage>
              <modelPackage>io.yike.contracts.operations.model</modelPackage>
              <output>${project.build.directory}/generated-sources/operations-server</output>
            </configuration>
          </execution>
          <execution>
            <id>checkouts-server</id>
            <goals>
              <goal>generate</goal>
            </goals>
            <configuration>
              <inputSpec>${project.basedir}/openapi/checkouts.yaml</inputSpec>
              <skip>${unchanged.checkouts}</skip>
              <apiPackage>io.yike.contracts.checkouts.api</apiPackage>
              <modelPackage>io.yike.contracts.checkouts.model</modelPackage>
              <output>${project.build.directory}/generated-sources/checkouts-server</output>
            </configuration>
          </execution>
          <execution>
            <id>recycling-server</id>
            <goals>
              <goal>generate</goal>
            </goals>
            <configuration>
              <inputSpec>${project.basedir}/openapi/recycling-service.yaml</inputSpec>
              <skip>${unchanged.recycling}</skip>
              <apiPackage>io.yike.contracts.recycling.api</apiPackage>
              <modelPackage>io.yike.contracts.recycling.model</modelPackage>
              <output>${project.build.directory}/generated-sources/recycling-server</output>
            </configuration>
          </execution>
          <execution>
            <id>recycling-client</id>
            <goals>
              <goal>generate</goal>
            </goals>
            <configuration>
              <inputSpec>${project.basedir}/openapi/recycling-service.yaml</inputSpec>
              <skip>${unchanged.recycling}</skip>
              <apiPackage>io.yike.contracts.recycling.client</apiPackage>
              <modelPackage>io.yike.contracts.recycling.model</modelPackage>
              <library>spring-http-interface</library>
              <generateModels>false</generateModels>
              <output>${project.build.directory}/generated-sources/recycling-client</output>
              <configOptions combine.children="append">
                <configPackage>io.yike.contracts.recycling.client</configPackage>
                <springHttpClientAdapter>rest-client</springHttpClientAdapter>
              </configOptions>
            </configuration>
          </execution>
          <execution>
            <id>webhook-server</id>
            <goals>
              <goal>generate</goal>
            </goals>
            <configuration>
              <inputSpec>${project.basedir}/openapi/webhook-service.yaml</inputSpec>
              <skip>${unchanged.webhook}</skip>
              <apiPackage>io.yike.contracts.webhook.api</apiPackage>
              <modelPackage>io.yike.contracts.webhook.model</modelPackage>
              <output>${project.build.directory}/generated-sources/webhook-server</output>
            </configuration>
          </execution>
          <execution>
            <id>city-server</id>
            <goals>
              <goal>generate</goal>
            </goals>
            <configuration>
              <inputSpec>${project.basedir}/openapi/city-service.yaml</inputSpec>
              <skip>${unchanged.city}</skip>
              <apiPackage>io.yike.contracts.city.api</apiPackage>
              <modelPackage>io.yike.contracts.city.model</modelPackage>
              <output>${project.build.directory}/generated-sources/city-server</output>
            </configuration>
          </execution>
          <execution>
            <id>booking-server</id>
            <goals>
              <goal>generate</goal>
            </goals>
            <configuration>
              <inputSpec>${project.basedir}/openapi/booking-service.yaml</inputSpec>
              <skip>${unchanged.booking}</skip>
              <apiPackage>io.yike.contracts.booking.api</apiPackage>
              <modelPackage>io.yike.contracts.booking.model</modelPackage>
              <output>${project.build.directory}/generated-sources/booking-server</output>
            </configuration>
          </execution>
          <execution>
            <id>booking-client</id>
            <goals>
              <goal>generate</goal>
            </goals>
            <configuration>
              <inputSpec>${project.basedir}/openapi/booking-service.yaml</inputSpec>
              <skip>${unchanged.booking}</skip>
              <apiPackage>io.yike.contracts.booking.client</apiPackage>
              <modelPackage>io.yike.contracts.booking.model</modelPackage>
              <library>spring-http-interface</library>
              <generateModels>false</generateModels>
              <output>${project.build.directory}/generated-sources/booking-client</output>
              <configOptions combine.children="append">
                <configPackage>io.yike.contracts.booking.client</configPackage>
                <springHttpClientAdapter>rest-client</springHttpClientAdapter>
              </configOptions>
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
              <!-- Everything in main is generated: the checks are for code that people write. -->
              <showWarnings>false</showWarnings>
              <annotationProcessorPaths combine.self="override"/>
              <compilerArgs combine.self="override">
                <arg>-proc:none</arg>
                <arg>-J-XX:TieredStopAtLevel=1</arg>
                <arg>-J-XX:+UseSerialGC</arg>
                <arg>-J-Xmn256m</arg>
                <arg>-J-XX:MetaspaceSize=256m</arg>
                <arg>-J${jvm.pages}</arg>
              </compilerArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
