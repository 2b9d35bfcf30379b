package dev.heddle.resolver;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.maven.model.Model;
import org.apache.maven.model.building.DefaultModelBuilderFactory;
import org.apache.maven.model.building.DefaultModelBuildingRequest;
import org.apache.maven.model.building.ModelBuildingException;
import org.apache.maven.model.building.ModelBuildingRequest;
import org.apache.maven.repository.internal.ArtifactDescriptorUtils;
import org.apache.maven.settings.Server;
import org.apache.maven.settings.Settings;
import org.apache.maven.settings.SettingsUtils;
import org.apache.maven.settings.building.DefaultSettingsBuilderFactory;
import org.apache.maven.settings.building.DefaultSettingsBuildingRequest;
import org.apache.maven.settings.building.SettingsBuildingException;
import org.apache.maven.settings.building.SettingsBuildingRequest;
import org.apache.maven.settings.crypto.DefaultSettingsDecrypter;
import org.apache.maven.settings.crypto.DefaultSettingsDecryptionRequest;
import org.apache.maven.settings.crypto.SettingsDecryptionResult;
import org.codehaus.plexus.util.xml.Xpp3Dom;
import org.eclipse.aether.ConfigurationProperties;
import org.eclipse.aether.DefaultRepositoryCache;
import org.eclipse.aether.RepositorySystem;
import org.eclipse.aether.RepositorySystemSession.CloseableSession;
import org.eclipse.aether.RepositorySystemSession.SessionBuilder;
import org.eclipse.aether.repository.Authentication;
import org.eclipse.aether.repository.Proxy;
import org.eclipse.aether.repository.RemoteRepository;
import org.eclipse.aether.supplier.SessionBuilderSupplier;
import org.eclipse.aether.util.repository.AuthenticationBuilder;
import org.eclipse.aether.util.repository.DefaultAuthenticationSelector;
import org.eclipse.aether.util.repository.DefaultMirrorSelector;
import org.eclipse.aether.util.repository.DefaultProxySelector;
import org.sonatype.plexus.components.cipher.DefaultPlexusCipher;
import org.sonatype.plexus.components.sec.dispatcher.DefaultSecDispatcher;

/** The user's {@code settings.xml}, merged with the Maven installation's, if there is one. */
record MavenSettings(Settings settings) {
    static MavenSettings read() throws SettingsBuildingException {
        SettingsBuildingRequest request = new DefaultSettingsBuildingRequest()
                .setSystemProperties(System.getProperties()).setUserSettingsFile(userFile("settings.xml"))
                .setGlobalSettingsFile(globalFile());
        Settings settings = new DefaultSettingsBuilderFactory().newInstance().build(request).getEffectiveSettings();
        SettingsDecryptionResult decrypted = new DefaultSettingsDecrypter(new DefaultSecDispatcher(
                new DefaultPlexusCipher(), Map.of(), userFile("settings-security.xml").getPath()))
                .decrypt(new DefaultSettingsDecryptionRequest(settings));
        settings.setServers(decrypted.getServers());
        settings.setProxies(decrypted.getProxies());
        return new MavenSettings(settings);
    }

    private static File userFile(String name) {
        return new File(System.getProperty("user.home"), ".m2/" + name);
    }

    /** Returns the settings of the Maven installation on the {@code PATH}, or null. */
    private static File globalFile() {
        for (String directory : System.getenv().getOrDefault("PATH", "").split(File.pathSeparator)) {
            try {
                return Path.of(directory, "mvn").toRealPath().resolveSibling("../conf/settings.xml").toFile();
            } catch (IOException absent) {
                // Try the next directory on the PATH.
            }
        }
        return null;
    }

    /** Returns the repositories of an empty project: those of the active profiles, and Maven Central. */
    List<RemoteRepository> repositories() throws ModelBuildingException {
        Model project = new Model();
        project.setModelVersion("4.0.0");
        project.setGroupId("dev.heddle");
        project.setArtifactId("program");
        project.setVersion("1");
        ModelBuildingRequest request = new DefaultModelBuildingRequest().setRawModel(project)
                .setProfiles(settings.getProfiles().stream().map(SettingsUtils::convertFromSettingsProfile).toList())
                .setActiveProfileIds(settings.getActiveProfiles()).setSystemProperties(System.getProperties());
        return new DefaultModelBuilderFactory().newInstance().build(request).getEffectiveModel().getRepositories()
                .stream().map(ArtifactDescriptorUtils::toRemoteRepository).toList();
    }

    CloseableSession newSession(RepositorySystem system) {
        DefaultMirrorSelector mirrors = new DefaultMirrorSelector();
        settings.getMirrors().forEach(mirror -> mirrors.add(mirror.getId(), mirror.getUrl(), mirror.getLayout(), false,
                mirror.isBlocked(), mirror.getMirrorOf(), mirror.getMirrorOfLayouts()));
        DefaultProxySelector proxies = new DefaultProxySelector();
        settings.getProxies().stream().filter(proxy -> proxy.isActive()).forEach(proxy -> proxies.add(
                new Proxy(proxy.getProtocol(), proxy.getHost(), proxy.getPort(),
                        login(proxy.getUsername(), proxy.getPassword())),
                proxy.getNonProxyHosts()));
        DefaultAuthenticationSelector logins = new DefaultAuthenticationSelector();
        SessionBuilder session = new SessionBuilderSupplier(system).get()
                .setSystemProperties(System.getProperties()).setConfigProperties(System.getProperties())
                // Maven orders a project's classpath depth first, which is not the resolver's default.
                .setConfigProperty(ConfigurationProperties.REPOSITORY_SYSTEM_DEPENDENCY_VISITOR,
                        ConfigurationProperties.REPOSITORY_SYSTEM_DEPENDENCY_VISITOR_PREORDER)
                .setMirrorSelector(mirrors).setProxySelector(proxies).setAuthenticationSelector(logins)
                .setOffline(settings.isOffline()).setCache(new DefaultRepositoryCache());
        for (Server server : settings.getServers()) {
            logins.add(server.getId(), login(server.getUsername(), server.getPassword()));
            session.setConfigProperty(ConfigurationProperties.HTTP_HEADERS + "." + server.getId(), headers(server));
        }
        String local = System.getProperty("maven.repo.local",
                Objects.toString(settings.getLocalRepository(), userFile("repository").getPath()));
        return session.withLocalRepositoryBaseDirectories(Path.of(local)).build();
    }

    private static Authentication login(String user, String password) {
        return new AuthenticationBuilder().addUsername(user).addPassword(password).build();
    }

    /** Returns the HTTP headers for a server. Some registries expect a token there. */
    private static Map<String, String> headers(Server server) {
        return Stream.ofNullable((Xpp3Dom) server.getConfiguration())
                .flatMap(configuration -> Stream.of(configuration.getChildren("httpHeaders")))
                .flatMap(headers -> Stream.of(headers.getChildren()))
                .collect(Collectors.toMap(header -> header.getChild("name").getValue(),
                        header -> Objects.toString(header.getChild("value").getValue(), "")));
    }
}
