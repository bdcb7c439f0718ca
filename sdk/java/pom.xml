<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.yike</groupId>
    <artifactId>yike</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>yike-sdk</artifactId>
  <name>Yike SDK for Java</name>
  <description>A client of a Yike platform: tokens, idempotency keys, retries, webhooks</description>

  <dependencies>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <dependencies>
          <dependency>
            <groupId>io.yike</groupId>
            <artifactId>sdk-generator</artifactId>
            <version>${project.version}</version>
          </dependency>
        </dependencies>
        <executions>
          <execution>
            <id>generate</id>
            <phase>generate-sources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <java classname="io.yike.sdk.generator.Generate" classpathref="maven.plugin.classpath" failonerror="true">
                  <arg value="java"/>
                  <arg file="${project.build.directory}/generated-sources/sdk"/>
                </java>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- The SDK with its dependencies, its sources and the example, for users with or without a build tool. -->
            <id>download</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <property name="content" location="${project.build.directory}/download-content"/>
                <delete dir="${content}"/>
                <copy todir="${content}/lib" flatten="true">
                  <restrict>
                    <path refid="maven.runtime.classpath"/>
                    <name name="*.jar"/>
                  </restrict>
                </copy>
                <copy file="${project.build.directory}/${project.build.finalName}.jar" tofile="${content}/lib/yike-sdk.jar"/>
                <zip destfile="${content}/yike-sdk-sources.jar" level="1">
                  <fileset dir="${project.build.sourceDirectory}"/>
                  <fileset dir="${project.build.directory}/generated-sources/sdk"/>
                </zip>
                <copy file="${project.basedir}/yike-sdk.pom" todir="${content}">
                  <filterset>
                    <filter token="VERSION" value="${project.version}"/>
                    <filter token="JACKSON" value="${jackson-bom.version}"/>
                    <filter token="JSPECIFY" value="${jspecify.version}"/>
                  </filterset>
                </copy>
                <zip destfile="${project.build.directory}/downloads/yike-sdk-java.zip" level="1">
                  <zipfileset dir="${content}" prefix="yike-sdk"/>
                  <zipfileset dir="${project.basedir}" includes="examples/*" prefix="yike-sdk"/>
                  <zipfileset file="${project.basedir}/../../LICENSE" prefix="yike-sdk"/>
                </zip>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>generated</id>
            <phase>generate-sources</phase>
            <goals>
              <goal>add-source</goal>
            </goals>
            <configuration>
              <sources>
                <source>${project.build.directory}/generated-sources/sdk</source>
              </sources>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- ./yike builds this module without tests, and should not download WireMock for it. -->
      <id>test-libraries</id>
      <activation>
        <property>
          <name>!maven.test.skip</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>io.yike</groupId>
          <artifactId>yike-stubs</artifactId>
          <version>${project.version}</version>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.wiremock</groupId>
          <artifactId>wiremock-standalone</artifactId>
          <version>${wiremock.version}</version>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>com.standardwebhooks</groupId>
          <artifactId>standardwebhooks</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.springframework.boot</groupId>
          <artifactId>spring-boot-starter-test</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
