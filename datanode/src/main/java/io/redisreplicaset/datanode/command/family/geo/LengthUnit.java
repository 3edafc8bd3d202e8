package io.redisreplicaset.datanode.command.family.geo;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.text.Ascii;

/// The distance units of the geo commands.
enum LengthUnit {
    M(1),
    KM(1000),
    FT(0.3048),
    MI(1609.34);

    final double metres;

    LengthUnit(double metres) {
        this.metres = metres;
    }

    static LengthUnit at(Invocation in, int index) {
        return switch (Ascii.lowerCase(in.text(index))) {
            case "m" -> M;
            case "km" -> KM;
            case "ft" -> FT;
            case "mi" -> MI;
            default -> throw new ErrorReply("ERR unsupported unit provided. please use M, KM, FT, MI");
        };
    }
}
