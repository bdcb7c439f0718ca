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

  <artifactId>sdk-typescript</artifactId>
  <packaging>pom</packaging>
  <name>Yike SDK for TypeScript</name>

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
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <java classname="io.yike.sdk.generator.Generate" classpathref="maven.plugin.classpath" failonerror="true">
                  <arg value="typescript"/>
                  <arg file="${project.build.directory}/generated"/>
                </java>
                <copy todir="${project.build.directory}/package">
                  <fileset dir="${project.build.directory}/generated"/>
                  <fileset dir="${project.basedir}/src"/>
                  <fileset dir="${project.basedir}" includes="README.md examples/**"/>
                </copy>
                <copy todir="${project.build.directory}/package" file="${project.basedir}/package.json" overwrite="true">
                  <filterset>
                    <filter token="VERSION" value="${project.version}"/>
                  </filterset>
                </copy>
                <!-- What "npm pack" writes, but without npm. -->
                <mkdir dir="${project.build.directory}/downloads"/>
                <tar destfile="${project.build.directory}/downloads/yike-sdk.tgz" compression="gzip">
                  <tarfileset dir="${project.build.directory}/package" prefix="package"/>
                  <tarfileset file="${project.basedir}/../../LICENSE" prefix="package"/>
                </tar>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- For the script "check", whose tests call the stubs. -->
      <id>wiremock</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <id>wiremock</id>
                <phase>package</phase>
                <goals>
                  <goal>copy</goal>
                </goals>
                <configuration>
                  <artifactItems>
                    <artifactItem>
                      <groupId>org.wiremock</groupId>
                      <artifactId>wiremock-standalone</artifactId>
                      <version>${wiremock.version}</version>
                    </artifactItem>
                  </artifactItems>
                  <stripVersion>true</stripVersion>
                  <outputDirectory>${project.build.directory}</outputDirectory>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
