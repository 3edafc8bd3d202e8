package io.redisreplicaset.operator.api;

import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.scanner.Scanner;
import org.yaml.snakeyaml.scanner.ScannerImpl;
import org.yaml.snakeyaml.tokens.Token;

/// Replaces tabs between YAML tokens with spaces, because kubectl accepts them and SnakeYAML does not.
///
/// Tabs in scalars are data and tabs in block indentation are errors, so both stay. Lines and columns do not move.
final class YamlTabs {
    private YamlTabs() {}

    static String toSpaces(String yaml) {
        int[] text = yaml.codePoints().toArray();
        Scanner scanner = new ScannerImpl(new StreamReader(yaml.replace('\t', ' ')), new LoaderOptions());
        int position = 0;
        int flowDepth = 0;
        try {
            while (scanner.checkToken()) {
                Token token = scanner.getToken();
                replaceInGap(text, position, token.getStartMark().getIndex(), flowDepth > 0);
                position = Math.max(position, token.getEndMark().getIndex());
                flowDepth += switch (token.getTokenId()) {
                    case FlowMappingStart, FlowSequenceStart -> 1;
                    case FlowMappingEnd, FlowSequenceEnd -> -1;
                    default -> 0;
                };
            }
        } catch (YAMLException | NumberFormatException _) {
            // The parser reports the syntax error, or the tab in the indentation that caused it.
        }
        return new String(text, 0, text.length);
    }

    private static void replaceInGap(int[] text, int start, int end, boolean isInFlow) {
        for (int i = start; i < end; i++) {
            boolean startsLine = i == 0 || text[i - 1] == '\n';
            if (startsLine && !isInFlow) {
                return;
            }
            if (text[i] == '\t') {
                text[i] = ' ';
            }
        }
    }
}
