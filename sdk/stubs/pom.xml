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

  <artifactId>yike-stubs</artifactId>
  <name>Yike stubs</name>
  <description>A platform that answers with the examples of its contracts, for WireMock</description>

  <build>
    <resources>
      <resource>
        <directory>${project.build.directory}/stubs</directory>
        <targetPath>yike-stubs</targetPath>
      </resource>
    </resources>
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
            <phase>generate-resources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <java classname="io.yike.sdk.generator.Generate" classpathref="maven.plugin.classpath" failonerror="true">
                  <arg value="stubs"/>
                  <arg file="${project.build.directory}/stubs"/>
                </java>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- For standalone WireMock: use the unpacked archive as its root-dir. -->
            <id>zip</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <zip destfile="${project.build.directory}/yike-stubs-${project.version}.zip" basedir="${project.build.directory}/stubs"/>
                <copy file="${project.build.directory}/yike-stubs-${project.version}.zip" tofile="${project.build.directory}/downloads/yike-stubs.zip"/>
                <copy file="${project.build.directory}/${project.build.finalName}.jar" tofile="${project.build.directory}/downloads/yike-stubs.jar"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
