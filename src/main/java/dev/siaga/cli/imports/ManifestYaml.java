package dev.siaga.cli.imports;

import java.util.Map;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.resolver.ScalarResolver;
import org.snakeyaml.engine.v2.schema.JsonSchema;

/** Writes a manifest as people do: with quotes only where kubectl needs them. */
public final class ManifestYaml {
    private static final int LONGEST_LINE = 2048;
    private static final DumpSettings SETTINGS = DumpSettings.builder()
            .setExplicitStart(true)
            .setDefaultFlowStyle(FlowStyle.BLOCK)
            .setWidth(LONGEST_LINE)
            .setSchema(new OfKubectl())
            .build();

    private ManifestYaml() {}

    /** kubectl reads YAML 1.1, in which {@code no} and {@code 010} aren't texts. The library quotes a text that gets another tag. */
    private static final class OfKubectl extends JsonSchema {
        private static final Pattern NO_TEXT = Pattern.compile(
                "(?i)y|n|yes|no|on|off|true|false|null|~|[-+.0-9][-+.0-9_e]*|[-+]?(0[xob][0-9a-f_]+|[.]inf|[.]nan)");

        @Override
        public ScalarResolver getScalarResolver() {
            ScalarResolver json = super.getScalarResolver();
            return (text, plain) -> {
                Tag tag = json.resolve(text, plain);
                return plain && tag.equals(Tag.STR) && NO_TEXT.matcher(text).matches() ? Tag.NULL : tag;
            };
        }
    }

    public static String of(Map<String, Object> manifest) {
        return new Dump(SETTINGS).dumpToString(manifest);
    }
}
