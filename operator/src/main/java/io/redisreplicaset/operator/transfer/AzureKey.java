package io.redisreplicaset.operator.transfer;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// The credential in the Secret of an Azure store. Its form tells its kind, whichever of the Secret's keys has it.
sealed interface AzureKey {
    /// The names of the Azure CLI's environment variables.
    List<String> NAMES = List.of("AZURE_STORAGE_KEY", "AZURE_STORAGE_SAS_TOKEN", "AZURE_STORAGE_CONNECTION_STRING");

    record Account(String base64) implements AzureKey {
        @Override
        public String toString() {
            return "an account key";
        }
    }

    /// A shared access signature.
    record Sas(String query) implements AzureKey {
        @Override
        public String toString() {
            return "a SAS token";
        }
    }

    static AzureKey read(StoreSecret secret, String account) throws IOException {
        List<String> names = new ArrayList<>();
        List<AzureKey> keys = new ArrayList<>();
        for (String name : NAMES) {
            Optional<String> value = secret.key(name);
            if (value.isPresent()) {
                names.add(name);
                keys.add(parse(name, value.get(), account));
            }
        }
        if (keys.isEmpty()) {
            throw secret.missing(String.join(" or ", NAMES));
        }
        if (keys.stream().distinct().count() > 1) {
            throw new IOException("the Secret of " + secret.field()
                    + ": expected one credential, got different ones in " + String.join(" and ", names));
        }
        return keys.getFirst();
    }

    private static AzureKey parse(String name, String value, String account) throws IOException {
        Map<String, String> fields = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        Pattern.compile(";")
                .splitAsStream(value)
                .map(field -> field.split("=", 2))
                .filter(pair -> pair.length == 2)
                .forEach(pair -> fields.put(pair[0].strip(), pair[1].strip()));
        String named = fields.getOrDefault("AccountName", account);
        if (!named.equals(account)) {
            throw new IOException(name + ": expected a connection string of the account " + account + ", got one of "
                    + named.replaceAll("[^a-z0-9].*", ""));
        }
        String credential = fields.getOrDefault("AccountKey", fields.getOrDefault("SharedAccessSignature", value));
        String query = credential.substring(credential.indexOf('?') + 1);
        if (query.matches("(?=(.*&)?sig=.)[-\\w%&=:.,+/~]+")) {
            return new Sas(query);
        }
        try {
            if (Base64.getDecoder().decode(credential).length > 0) {
                return new Account(credential);
            }
        } catch (IllegalArgumentException _) {
            // The decoder's message shows a character of the value.
        }
        throw new IOException(name
                + ": expected an account key, a SAS token, or a connection string with one of them, got other text");
    }
}
